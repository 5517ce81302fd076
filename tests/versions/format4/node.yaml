node_id: c22f47ac-34d7-487d-9fd8-f188ee59753b
bind_addr: 127.0.0.1
bind_port: 26986
advertise: '127.0.0.1:26986'
cluster_secret: quptime_secret_kl8KOI5BBtkuh39hfcm3dJFnbuYCx_Q3K3o5CDfJiibZISEB
state_id: 57cf9599-fac2-4405-a73b-995a5d85974e
