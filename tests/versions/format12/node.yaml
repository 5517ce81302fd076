node_id: 8b0a6bbc-e99d-4d01-bbdb-a27ce6c45406
bind_addr: 127.0.0.1
bind_port: 26646
advertise: '127.0.0.1:26646'
cluster_secret: quptime_secret_tmLyj7OtrWZxTAWLw9j6iMvqHeiOSRDIa7TgwNjJ_Qwbts-k
state_id: 80877f63-a272-4650-bc77-0108af891e59
