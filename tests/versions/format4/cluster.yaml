# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 24
updated_at: 2026-12-30T11:55:03.737300Z
updated_by: c22f47ac-34d7-487d-9fd8-f188ee59753b
private_url: https://example.org/private/
beat_url: https://example.org/beat/
peers:
  - node_id: c22f47ac-34d7-487d-9fd8-f188ee59753b
    name: node1
    advertise: '127.0.0.1:26986'
    fingerprint: sha256:8cc95de04e8299ae292b1317a84e7479a0911198d4c7ef68566c8b1a59ab2fb2
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQTHdG4KGRNOhv5jmU7xwMDTAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkYzIyZjQ3YWMtMzRkNy00ODdkLTlmZDgtZjE4
      OGVlNTk3NTNiMB4XDTI2MTIzMDEwNTQxOFoXDTM2MTIyNzExNTQxOFowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkYzIyZjQ3YWMtMzRkNy00ODdkLTlmZDgt
      ZjE4OGVlNTk3NTNiMCowBQYDK2VwAyEA+46RglKYMTA7tPkbNY87Mt5W7coZILU+
      g1vfkG5UCj2jPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQCHE1fQfVHhzKGfQRFF
      BvSamC/b4etzV0IJomyF1bCzRuswZoY+wZJ5ihtJcib/1JwyH7Cjpaw5/oIU1mHT
      qj4D
      -----END CERTIFICATE-----
checks:
  - id: 81553d0c-4999-87cc-a1c5-02f542256225
    name: told
    type: tcp
    target: '127.0.0.1:28275'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: 84999497-28b9-89a6-a149-983e8bbfd4f4
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: 9f9e1e7e-e06f-8b7d-abf8-53120e6e2bdb
    name: steady
    type: tcp
    target: '127.0.0.1:34007'
    interval: 1s
    alert_ids:
      - mail
  - id: 64e5e724-c36a-869f-aece-7ead7a2dfc4c
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 202
    body_match: ok
    alert_ids:
      - late
  - id: 2bc4d815-8094-82c4-ad90-e06f7965ff25
    name: flapped
    type: tcp
    target: '127.0.0.1:27854'
    interval: 1s
    alert_ids:
      - late
  - id: 59dd76af-4319-831b-a0c5-2b3f759ceae6
    name: shop
    type: http
    target: http://127.0.0.1:1/
    interval: 1s
    tags:
      - prod
    after: 1s
    description: Runbook
    quote_body: true
  - id: 11533e33-bec6-8d63-a847-31448e5ccb19
    name: job
    type: beat
    every: 24h0m0s
    grace: 1h0m0s
    token: 03db7c0d19253e60c921f38b96efb07a
  - id: 1374f691-f3cb-89b7-a384-8a430c3494a2
    name: typo
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    disabled: true
alerts:
  - id: 9468a4ad-2d21-8ef3-afba-8a8ea4f52b3b
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 32407
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 13b8b104-c7b4-8b4c-a527-72997a3f5213
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: 54d6fefb-4cc2-8d60-af3f-43c22a4a11af
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: e15b9253-f052-8e48-a916-02b4cd27d3d0
    name: chat
    type: discord
    url: http://127.0.0.1:38601/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 6bcfbd94-fa9a-8d5c-acbe-09355b7cdedc
    name: vault
    type: discord
    url: {credential: hook}
  - id: 3787dc60-9993-8a12-ac45-05a7a761f33f
    name: office
    type: discord
    url: http://127.0.0.1:1/office
    tags:
      - office
    after: 5m0s
    hours: Mon..Fri 08:00 UTC
    hours_for: 10h0m0s
maintenance:
  - id: 53718203-1026-8e08-a7df-4323a340b215
    name: patches
    checks:
      - typo
    schedule: 0 4 29 2 * UTC
    duration: 1m0s
    reason: kernel
    announce: Patches
pages:
  - id: 68910ad3-b8ca-818b-a55a-47913280d445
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
  - id: 39d08aa6-94f7-88fa-a6ff-a6a0814797dc
    name: public
    checks:
      - told
      - flapped
...
