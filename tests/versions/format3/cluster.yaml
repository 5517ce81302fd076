# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 24
updated_at: 2026-12-29T05:53:28.536702Z
updated_by: 91ff5c0a-b0f4-4c15-95ef-072e306219b3
private_url: https://example.org/private/
beat_url: https://example.org/beat/
peers:
  - node_id: 91ff5c0a-b0f4-4c15-95ef-072e306219b3
    name: node1
    advertise: '127.0.0.1:18593'
    fingerprint: sha256:f407b8a16fb01d862e5224b547690b47412fe4e7040be5ccf5abe55e84dc94f7
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQRyVOVRRvxdNImejt+QNGbTAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkOTFmZjVjMGEtYjBmNC00YzE1LTk1ZWYtMDcy
      ZTMwNjIxOWIzMB4XDTI2MTIyOTA0NTI0M1oXDTM2MTIyNjA1NTI0M1owQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkOTFmZjVjMGEtYjBmNC00YzE1LTk1ZWYt
      MDcyZTMwNjIxOWIzMCowBQYDK2VwAyEAye3HsvxM9O21DmqN0VLPIrexPGl7xmn3
      RCgpx7aftJyjPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQDQzFm6qvp/gqAC/zDO
      cbsycaN2US4X1xNogauxIZjZBZsUGTiQWReoFFfwDt9aIt5rTQDRE1HI3bCyJ6Hk
      zp8K
      -----END CERTIFICATE-----
checks:
  - id: '0b110eef-e25e-8b06-a658-a0f77050451d'
    name: told
    type: tcp
    target: '127.0.0.1:21686'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: 04e718c7-ef45-8a8f-a50b-a4612074401a
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: a51b7dd5-6383-8faa-a5a6-554b915de64c
    name: steady
    type: tcp
    target: '127.0.0.1:35907'
    interval: 1s
    alert_ids:
      - mail
  - id: 54d9d1f0-42dc-8711-a3d0-5cd5d695de9f
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 202
    body_match: ok
    alert_ids:
      - late
  - id: ae9a92d7-da56-8302-a833-70940c9bb150
    name: flapped
    type: tcp
    target: '127.0.0.1:25080'
    interval: 1s
    alert_ids:
      - late
  - id: d35bbcfc-c34a-8d92-a074-3feaf4642509
    name: shop
    type: http
    target: http://127.0.0.1:1/
    interval: 1s
    tags:
      - prod
    after: 1s
    description: Runbook
    quote_body: true
  - id: a6b87470-41a8-80d5-aca7-8b9acddcfacd
    name: job
    type: beat
    every: 24h0m0s
    grace: 1h0m0s
    token: 1df6af28512eceaafc505f771d5a0fcf
  - id: 5c33f278-5250-8c5f-ad91-9a529f594edd
    name: typo
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    disabled: true
alerts:
  - id: 1b523b6b-bb50-8824-a7f3-bd754bf34926
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 29958
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: a011b5b4-2003-8d01-a428-ab37c39e3cf3
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: a490d646-327a-8968-a89f-7cd96a9aa599
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: e5879dab-d2b1-8a1a-ad0d-fb410fb7fba1
    name: chat
    type: discord
    url: http://127.0.0.1:40377/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 39467819-4085-8622-a19b-9490e48c797c
    name: vault
    type: discord
    url: {credential: hook}
  - id: 44fec831-42d6-8851-a5c7-8e58dae4ae8e
    name: office
    type: discord
    url: http://127.0.0.1:1/office
    tags:
      - office
    after: 5m0s
    hours: Mon..Fri 08:00 UTC
    hours_for: 10h0m0s
maintenance:
  - id: 856d82d8-2ec6-8f1f-a537-820a8a4d4e82
    name: patches
    checks:
      - typo
    schedule: 0 4 29 2 * UTC
    duration: 1m0s
    reason: kernel
    announce: Patches
pages:
  - id: 115d34f4-ee54-8972-a775-ee2db8590da7
    name: store
    title: Store
    description: Ours
    links:
      - text: Help
        url: https://example.org/help
    after: 1s
    checks:
      - shop
      - job
    labels:
      - check: shop
        label: Shop
  - id: 16f0c905-6dca-86dd-a8ec-57807062dd14
    name: public
    checks:
      - told
      - flapped
...
