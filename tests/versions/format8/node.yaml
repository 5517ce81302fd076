node_id: 57f45be6-9dd4-45cd-ad6a-c2982db4f602
bind_addr: 127.0.0.1
bind_port: 26977
advertise: '127.0.0.1:26977'
cluster_secret: quptime_secret_InoNInU7o-SnraG-HzNskRnUEdRFt4LPMJzFNcd8Fo04F7VA
state_id: 93a8abd7-f4a8-4f68-afd0-53103cea04b4
