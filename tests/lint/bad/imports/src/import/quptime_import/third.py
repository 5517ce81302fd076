def convert():
    import quptime_import.first
