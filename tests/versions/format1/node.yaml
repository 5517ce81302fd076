node_id: 0dddc282-81fb-4325-a8e1-2d4395784c14
bind_addr: 127.0.0.1
bind_port: 18304
advertise: '127.0.0.1:18304'
cluster_secret: quptime_secret_0K6L416BUv8JSHMI08XI_jtG3mT1P3nv0ha9Lqs5Qqqgg-fP
state_id: 0faaed4f-8b81-4b2e-9672-097866ccfa59
