node_id: 7bee741a-8543-45af-9fb9-bc53d175998f
bind_addr: 127.0.0.1
bind_port: 31024
advertise: '127.0.0.1:31024'
cluster_secret: quptime_secret_7Y1QsOizlJiY6VKBL5ysWGUOyAMED7DvO5bDaglo5jc6ZCCE
state_id: ff46fc99-cd52-4092-8365-d9528dff44f2
