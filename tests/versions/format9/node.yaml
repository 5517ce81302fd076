node_id: 329c8139-ff11-4d10-8a06-15d607c43820
bind_addr: 127.0.0.1
bind_port: 32257
advertise: '127.0.0.1:32257'
cluster_secret: quptime_secret_VKZpSWXzwXbBpYkNSRkjXd-cPR-qO0Ng7YK8o16IC89QQ6wo
state_id: 7a7a20da-b851-4ac3-a53c-e0c1809bc1ed
