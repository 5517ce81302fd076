node_id: 1d5b64f0-1396-4de9-ab42-c056819ee87a
bind_addr: 127.0.0.1
bind_port: 23604
advertise: '127.0.0.1:23604'
cluster_secret: quptime_secret_VXYGea5kE_0_jRHRIu_JlEzkrgKEftQYaPCxJ5rcLBSkM-43
state_id: fc999a38-a9c4-4c32-8fb7-9415eaa6be4e
