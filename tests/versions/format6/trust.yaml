entries: []
