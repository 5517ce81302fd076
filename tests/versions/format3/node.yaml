node_id: 91ff5c0a-b0f4-4c15-95ef-072e306219b3
bind_addr: 127.0.0.1
bind_port: 18593
advertise: '127.0.0.1:18593'
cluster_secret: quptime_secret_gS1c0nrD1nRTHZcybyvOhBUkHK1nwIkYmTlZmdAsH1IYv624
state_id: 314971db-0447-4101-a4c2-0f3d14296ae2
