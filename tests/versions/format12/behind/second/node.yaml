node_id: a54ced8e-5002-4792-9c46-0a498c8eddcc
bind_addr: 127.0.0.1
bind_port: 27729
advertise: '127.0.0.1:27729'
cluster_secret: quptime_secret_WYMOvDpBhBEFZr8aKQ0IRz39y9SSzkmLFM0aXi-i5EF1jiLc
state_id: e3de76ef-ba16-4ae1-b2d6-b1bf0591169c
