# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 26
updated_at: 2027-01-01T05:35:10.002328Z
updated_by: ab2a4759-47f6-4839-8e35-caf064d89172
private_url: https://example.org/private/
beat_url: https://example.org/beat/
peers:
  - node_id: ab2a4759-47f6-4839-8e35-caf064d89172
    name: node1
    advertise: '127.0.0.1:29659'
    fingerprint: sha256:e96c3b6fa38f2af0ffd7f719dd90e1dd56dd6504e520afb2ee43a3641d9423af
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQUVAIUQVpwcWTB4RnTDA4bDAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkYWIyYTQ3NTktNDdmNi00ODM5LThlMzUtY2Fm
      MDY0ZDg5MTcyMB4XDTI3MDEwMTA0MzQxMVoXDTM2MTIyOTA1MzQxMVowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkYWIyYTQ3NTktNDdmNi00ODM5LThlMzUt
      Y2FmMDY0ZDg5MTcyMCowBQYDK2VwAyEAe9GacdjNlQrSAgAmtT1PyCLghTBDP6aw
      X1AyxsySvoejPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQAMr4gozqG9RGAQVghk
      wjMr53beGsqUy+j1GPMhvDsTK/tmzFDuiJCISW0nsR86qGfxMZnUQyTztsSQnW9v
      NNMA
      -----END CERTIFICATE-----
checks:
  - id: 58b6e19c-96bf-81bb-a1fd-fca2e0b416d6
    name: told
    type: tcp
    target: '127.0.0.1:18343'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: f1e0b7fa-921e-86f7-a929-6f0d3770ea00
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: a0b867f9-7e64-80da-ad70-954e6956d2cb
    name: steady
    type: tcp
    target: '127.0.0.1:34137'
    interval: 1s
    alert_ids:
      - mail
  - id: 298eed9f-83da-8eeb-a582-51c6a2f0cb90
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 202
    body_match: ok
    alert_ids:
      - late
  - id: b804a124-04ca-8eec-a2b3-44bbd7f664de
    name: flapped
    type: tcp
    target: '127.0.0.1:27727'
    interval: 1s
    alert_ids:
      - late
  - id: 9af2a02e-73d8-8939-a941-7f59d11c4395
    name: shop
    type: http
    target: http://127.0.0.1:1/
    interval: 1s
    tags:
      - prod
    after: 1s
    description: Runbook
    quote_body: true
  - id: 6a4178f4-79b5-85e6-a213-32ef23d8e1e3
    name: job
    type: beat
    every: 24h0m0s
    grace: 1h0m0s
    token: 79c922f13886d47fdabc5e10620d3b6a
  - id: c4e16227-9d04-8249-ae80-2e3af573edfb
    name: typo
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    disabled: true
  - id: 66f96355-6673-8894-a4a6-63234605ff13
    name: server
    type: beat
    tags:
      - hosts
    every: 10m0s
    grace: 10m0s
    token: 094c014ba4d68d7b03bf917533a54fb0
  - id: b6b1a6f5-afe6-860e-a0d4-e362fe726b9a
    name: dump
    type: beat
    tags:
      - hosts
    every: 24h0m0s
    token: 9fa32e810cc20ed9b6d168f36c4b423e
alerts:
  - id: af76ab7b-0110-892e-a9de-d1e4abb0187f
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 17589
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 7dc58c1d-33aa-830f-a654-9ff1bb3f2b20
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: ccf22abd-131a-88be-ab1d-96f9c7554fc6
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 4fec5a6d-ec80-83de-a7e0-df8da34254f9
    name: chat
    type: discord
    url: http://127.0.0.1:37491/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 8ae857e6-6965-882f-af32-63ebcc8c6451
    name: vault
    type: discord
    url: {credential: hook}
  - id: 103dbd00-1e96-81f8-a91e-e2986fab85e3
    name: office
    type: discord
    url: http://127.0.0.1:1/office
    tags:
      - office
    after: 5m0s
    hours: Mon..Fri 08:00 UTC
    hours_for: 10h0m0s
maintenance:
  - id: c275228b-03f1-8ad7-af65-a2a23602db78
    name: patches
    checks:
      - typo
    schedule: 0 4 29 2 * UTC
    duration: 1m0s
    reason: kernel
    announce: Patches
pages:
  - id: 32b04b92-5694-81b4-a89d-58d36bbe0378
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
  - id: 8dd7d3d0-5441-834a-a2f1-2cce446de17a
    name: public
    checks:
      - told
      - flapped
...
