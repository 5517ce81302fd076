node_id: 4c45dedb-b47b-47b1-b120-e8507dcc4546
bind_addr: 127.0.0.1
bind_port: 24398
advertise: '127.0.0.1:24398'
cluster_secret: 9lJhSN-vKZqmR8EsJY9xrFo2NS7hQ3TuLEQyBs1_VQw
join_key: c9e79f59e92d5cd7899b5c0c114467b75dd04673841615bef9eb4e7dc2c0f3b9
state_id: abd19fe1-5b8d-4e3c-aec6-a93c0cc684b3
