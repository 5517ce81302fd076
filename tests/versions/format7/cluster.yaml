# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 28
updated_at: 2027-01-01T19:50:17.255687Z
updated_by: 91c62e27-efce-4b28-af14-096419901e8f
private_url: https://example.org/private/
beat_url: https://example.org/beat/
beat_key: wKI+DqvltJvC3LwpLFwiiWUTEWAIzuQEnL+UvsIO3kWHToUdcg696Dm8duaAKndgyjGQohyxHawLz+Z3b9fFNkY1PCivLdye/0NCvIcbbIuz656zacOmw/YBkRMwqrUBSsHW
peers:
  - node_id: 91c62e27-efce-4b28-af14-096419901e8f
    name: node1
    advertise: '127.0.0.1:24916'
    fingerprint: sha256:a5068e4901b48b27526c5bbf72b2601e10233daf4398ebfed2e5d4b877489070
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQdhaRqmBuEteRMU4r7TrDzTAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkOTFjNjJlMjctZWZjZS00YjI4LWFmMTQtMDk2
      NDE5OTAxZThmMB4XDTI3MDEwMTE4NDkxNloXDTM2MTIyOTE5NDkxNlowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkOTFjNjJlMjctZWZjZS00YjI4LWFmMTQt
      MDk2NDE5OTAxZThmMCowBQYDK2VwAyEAybPbMTY4UoO4RgJvBos8HOyXdOpeOeiM
      /JAr+LVYhI2jPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQBurYw6D88PZ86Yw/OK
      y2cn+lJzZop1ITAW9NMjm59lR/wF5lv1AClkvLwop4U2C26goKPySX5mhik+WyLT
      tbwE
      -----END CERTIFICATE-----
checks:
  - id: c3a4cea7-e655-8da8-a3d1-76b4ca4cb5a1
    name: told
    type: tcp
    target: '127.0.0.1:24465'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: 8e500a7e-2a64-8d0a-ae5b-dcf760b32eb9
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: b4d323a7-5961-83cc-a46b-b32e0423b4da
    name: steady
    type: tcp
    target: '127.0.0.1:40511'
    interval: 1s
    alert_ids:
      - mail
  - id: 2968f62c-08f4-8fc4-afd1-a8721a7e2f4c
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 202
    body_match: ok
    alert_ids:
      - late
  - id: 4b47d4b6-5f49-89bf-a566-c33a3eea66d9
    name: flapped
    type: tcp
    target: '127.0.0.1:25400'
    interval: 1s
    alert_ids:
      - late
  - id: c91bf092-e8fd-8313-ab2b-c03937599dcd
    name: shop
    type: http
    target: http://127.0.0.1:1/
    interval: 1s
    tags:
      - prod
    after: 1s
    description: Runbook
    quote_body: true
  - id: d70cb628-4498-8aa1-a07f-0ce8602dbb0f
    name: job
    type: beat
    every: 24h0m0s
    grace: 1h0m0s
    token: 5f42775c2ed97f0afbfef6137ac2b3c7
  - id: 2dae4238-d0dc-82ce-a2d4-3f95a323815f
    name: typo
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    disabled: true
  - id: 393367be-57fe-81a7-ab43-6e06009c6cd8
    name: server
    type: beat
    tags:
      - hosts
    every: 10m0s
    grace: 10m0s
    token: f89d8ddb441725484b677289805d8557
  - id: 3deeefa4-a7f9-8827-a3ca-8173b8ee505d
    name: dump
    type: beat
    tags:
      - hosts
    every: 24h0m0s
    token: 0691ff8ae314e783b41ef6de0e8eb37d
alerts:
  - id: cf0f16fa-d3b8-88ca-ace2-48fb6a3501e5
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 31592
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 9bc3494a-7e2d-8b9f-a10b-011f7b0bedbd
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: 5671481c-6760-8603-a9b0-cef5df12f06f
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 319f5ec4-8d12-80ea-a262-cde0216c09fd
    name: chat
    type: discord
    url: http://127.0.0.1:32871/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 0df883ec-97de-8a11-ac31-8c6df31a3f23
    name: vault
    type: discord
    url: {credential: hook}
  - id: d8a06a49-353d-8a31-a379-a22dfb55cf6c
    name: office
    type: discord
    url: http://127.0.0.1:1/office
    tags:
      - office
    after: 5m0s
    hours: Mon..Fri 08:00 UTC
    hours_for: 10h0m0s
maintenance:
  - id: 0c8734e5-e44d-8e1d-a553-38a6d0887f70
    name: patches
    checks:
      - typo
    schedule: 0 4 29 2 * UTC
    duration: 1m0s
    reason: kernel
    announce: Patches
pages:
  - id: c3366de5-d621-8f98-ab85-7d82e053217f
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
    degraded_by:
      - check: shop
        by: typo
  - id: bf62cf10-403f-836e-adfb-b791ea20cf12
    name: public
    checks:
      - told
      - flapped
...
