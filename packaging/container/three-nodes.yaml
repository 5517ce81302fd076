# SPDX-License-Identifier: LGPL-2.1-or-later
# Three nodes on one host, to try quptime. For real use, run each node on its own host. See docs/containers.md.

# In one project, Compose would offer to remove the real node as an orphan. podman-compose 1.0 needs the name after -p.
name: quptime-trial

x-node: &node
  image: localhost/quptime
  restart: always
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  sysctls:
    - net.ipv4.ping_group_range=9901 9901

services:
  alpha:
    <<: *node
    container_name: alpha
    hostname: alpha
    environment:
      QUPTIME_ADVERTISE: alpha:9901
    volumes: ['alpha:/data']
  bravo:
    <<: *node
    container_name: bravo
    hostname: bravo
    volumes: ['bravo:/data']
  charlie:
    <<: *node
    container_name: charlie
    hostname: charlie
    volumes: ['charlie:/data']

volumes:
  alpha:
  bravo:
  charlie:
