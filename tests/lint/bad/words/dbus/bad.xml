<!-- Returns the document. -->
