# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 11
updated_at: 2027-01-09T10:32:13.001602Z
updated_by: 6c4e888e-b8ad-4980-811e-7ea57ebdb282
beat_key: vkIzVn/QMB2/6OX7JjIHxLuONWfTiLgevrbc7M5szuBIJ3gGU+uEEBHuHYrOlvR9l6zl1z6caqvs+umVz2sIFw7/vFkKWGEX2xpSrMmpLQqHbUqclAPIyt7WIk1q5FS8NIXh
peers:
  - node_id: 6c4e888e-b8ad-4980-811e-7ea57ebdb282
    name: node2
    advertise: '127.0.0.1:24708'
    fingerprint: sha256:dcca38e5e29f78efc3cf95801075b6e6821e69d82e9fbfc1964e5d93c6ba47f5
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQaJ/gvGmZnvTT7bOIghd1NTAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkNmM0ZTg4OGUtYjhhZC00OTgwLTgxMWUtN2Vh
      NTdlYmRiMjgyMB4XDTI3MDEwOTA5MzE1MFoXDTM3MDEwNjEwMzE1MFowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkNmM0ZTg4OGUtYjhhZC00OTgwLTgxMWUt
      N2VhNTdlYmRiMjgyMCowBQYDK2VwAyEA+JICpNnq2qTh7ULG5PuUYTLZwgASCdtd
      OAjf5LCl6dWjPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQC1p+a1Qsry3d7cPyLh
      Hm0AGuAr9oocXqEvp4jOwKxoLb7aN0v6Bo/IZN181ZgQ6wsBp8nwDKW5EZUVSyHn
      T/UI
      -----END CERTIFICATE-----
  - node_id: a54ced8e-5002-4792-9c46-0a498c8eddcc
    name: node3
    advertise: '127.0.0.1:27729'
    fingerprint: sha256:a92cf985e0d46fdd39cd5fa8a79fe01f1194d41e17012fcffc3faee27d484dcd
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQaAbVb8wQODghuHYyrlQCTDAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkYTU0Y2VkOGUtNTAwMi00NzkyLTljNDYtMGE0
      OThjOGVkZGNjMB4XDTI3MDEwOTA5MzE1MVoXDTM3MDEwNjEwMzE1MVowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkYTU0Y2VkOGUtNTAwMi00NzkyLTljNDYt
      MGE0OThjOGVkZGNjMCowBQYDK2VwAyEA0jnjeDmfDEniHbx8Cg1EjGnC6Lx9itxF
      vlz4ZQbPbt6jPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQD4LzSY+pSxvK3dNV21
      vryIuv4vUtJYxih+E7vGC+kXuNo8asjQQLUIWBpo/5eO7RDXANQaOwM0idElR2Gz
      h+kE
      -----END CERTIFICATE-----
  - node_id: ffaf1f96-5480-449b-b6c4-9d079a20a25e
    name: node1
    advertise: '127.0.0.1:28966'
    fingerprint: sha256:f83c9c72c1f01d81a5469526c048a348ee589439e0a768855b15bc215feafe01
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQRifGZIPdAgtlSl03JYybYDAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkZmZhZjFmOTYtNTQ4MC00NDliLWI2YzQtOWQw
      NzlhMjBhMjVlMB4XDTI3MDEwOTA5MzE0OVoXDTM3MDEwNjEwMzE0OVowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkZmZhZjFmOTYtNTQ4MC00NDliLWI2YzQt
      OWQwNzlhMjBhMjVlMCowBQYDK2VwAyEAJlFtMeN3VYPKdMlCxvrkbcO71QtMJ0Sy
      y3MqQibZmlWjPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQAs8f5mOj8NNlBMotiz
      /RaXaRRXctTW9Dgyp6kZ3VwJWkxs1szy8S0T11xIVAClqeWBtiWqOhG/J8kLgR04
      9UkM
      -----END CERTIFICATE-----
checks:
  - id: 5125bff0-0ec1-85f7-a57c-c12647668985
    name: told
    type: tcp
    target: '127.0.0.1:22627'
    interval: 1s
    alert_ids:
      - mail
  - id: be67084a-d5c5-8c0f-a531-605153f79e6c
    name: server
    type: beat
    tags:
      - hosts
    every: 10m0s
    grace: 10m0s
    token: 414867532a3269216ef06438f7dfbfbd
  - id: ce8480c5-8184-81ce-a43e-e949851f2184
    name: dump
    type: beat
    tags:
      - hosts
    every: 24h0m0s
    token: 360aa108a7a5207fe119a2c3716c45de
alerts:
  - id: a2113682-ec37-8a9d-a299-4284c6525abe
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 17231
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: '{{.Verb}} {{.Check.Name}}'
pages:
  - id: 3479088b-9259-88b7-a600-2c322b31b7e1
    name: public
    checks:
      - told
...
