node_id: 6c4e888e-b8ad-4980-811e-7ea57ebdb282
bind_addr: 127.0.0.1
bind_port: 24708
advertise: '127.0.0.1:24708'
cluster_secret: quptime_secret_WYMOvDpBhBEFZr8aKQ0IRz39y9SSzkmLFM0aXi-i5EF1jiLc
state_id: c66b447b-e8bd-4efe-89ff-2304e03ee5c8
