node_id: a00f92a7-71aa-4250-8744-f7df705d2a43
bind_addr: 127.0.0.1
bind_port: 21984
advertise: '127.0.0.1:21984'
cluster_secret: quptime_secret_0IE-SWmIwDpcuY6_FmXt_e15Y0JNmfTc-SlqngU-gHnNmDks
state_id: e695b43a-3f00-46f1-a912-d6baf7d6678c
