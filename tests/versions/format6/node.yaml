node_id: ab2a4759-47f6-4839-8e35-caf064d89172
bind_addr: 127.0.0.1
bind_port: 29659
advertise: '127.0.0.1:29659'
cluster_secret: quptime_secret_FYr-qvcXe6eUO2Pa5IZbY43OeNcUT3WDygDpjRTczbLQVyNi
state_id: 61230154-dad0-47b9-95b5-7c470c3994cc
