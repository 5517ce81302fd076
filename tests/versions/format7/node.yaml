node_id: 91c62e27-efce-4b28-af14-096419901e8f
bind_addr: 127.0.0.1
bind_port: 24916
advertise: '127.0.0.1:24916'
cluster_secret: quptime_secret_HRxBvNdmzzydvL3A57V3-NHNyWYX85lo64ADP_8qnLwacz8o
state_id: 48ce0907-ee80-4467-b356-16ec214f7637
