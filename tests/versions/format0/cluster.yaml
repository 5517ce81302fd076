# The cluster document: edit it on any node, or use quctl. version, updated_at and
# updated_by are kept by the cluster. Keep the last line when you save in place.
version: 15
updated_at: 2026-12-25T20:01:07.689457Z
updated_by: 4c45dedb-b47b-47b1-b120-e8507dcc4546
peers:
  - node_id: 4c45dedb-b47b-47b1-b120-e8507dcc4546
    advertise: '127.0.0.1:24398'
    fingerprint: sha256:621e1f994bbab4bd5a9cddc6626a0528abefa2f3432957d35573cc0aa10ec833
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQR9uBfBu1VocjqIK1fWve/DAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkNGM0NWRlZGItYjQ3Yi00N2IxLWIxMjAtZTg1
      MDdkY2M0NTQ2MB4XDTI2MTIyNTE5MDA0NVoXDTM2MTIyMjIwMDA0NVowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkNGM0NWRlZGItYjQ3Yi00N2IxLWIxMjAt
      ZTg1MDdkY2M0NTQ2MCowBQYDK2VwAyEALSEmjU98KLE1DIwKvWBv2SAgEXkJ+cis
      HWVLYe/uZJCjPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQA2Ab9rFHN6GCcu0gGG
      kZlSRpQ0bpa+SVdPKr0ivfAxfMvEoc7/hpRJNzjhrrR2HoztztSY/3m/ckh5aESN
      tCoO
      -----END CERTIFICATE-----
checks:
  - id: 8679d262-4871-8ac8-ae49-13023aef0aa5
    name: told
    type: tcp
    target: '127.0.0.1:19145'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: a82beb91-0261-852f-aa37-eb53b89bae46
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: dc209fa3-d734-8aee-aebb-549c683cbf60
    name: steady
    type: tcp
    target: '127.0.0.1:35483'
    interval: 1s
    alert_ids:
      - mail
  - id: 25d389f7-2960-869e-a1b0-dd347cfd551f
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 204
    body_match: ok
    alert_ids:
      - late
  - id: 7ebda813-c246-8b8e-adeb-4789421648aa
    name: flapped
    type: tcp
    target: '127.0.0.1:26085'
    interval: 1s
    alert_ids:
      - late
alerts:
  - id: 6e97f5ff-ea12-8810-a852-201cc8ce10bb
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 21687
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 800f5645-8c3e-815a-a523-d786c36a409b
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: 90b1d4cb-8adf-8672-afbc-5f18157e0ec5
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 260ead96-fe05-8150-a8cb-aab2311ded77
    name: chat
    type: discord
    discord_webhook: http://127.0.0.1:33063/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 0a21ae52-a14d-8a50-a67d-aebf02e18619
    name: vault
    type: discord
    discord_webhook: {credential: hook}
...
