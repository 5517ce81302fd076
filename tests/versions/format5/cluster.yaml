# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 24
updated_at: 2026-12-31T10:43:43.308508Z
updated_by: a00f92a7-71aa-4250-8744-f7df705d2a43
private_url: https://example.org/private/
beat_url: https://example.org/beat/
peers:
  - node_id: a00f92a7-71aa-4250-8744-f7df705d2a43
    name: node1
    advertise: '127.0.0.1:21984'
    fingerprint: sha256:21a959620d81d27f253b2d88e176da176c5a89109ce1ad458a243755e483fe3e
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQUSTrMNH91m7R4YVRDbYTOTAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkYTAwZjkyYTctNzFhYS00MjUwLTg3NDQtZjdk
      ZjcwNWQyYTQzMB4XDTI2MTIzMTA5NDI1N1oXDTM2MTIyODEwNDI1N1owQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkYTAwZjkyYTctNzFhYS00MjUwLTg3NDQt
      ZjdkZjcwNWQyYTQzMCowBQYDK2VwAyEAL+nnGqidz6qIOfBA6PQWUPO2FGMfP+p3
      U6+3dIHZeNCjPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQAjc2q74K49FyicMgDF
      gmvDJWOEpralXWe2q8lhqwoPzoHMrckfF5KrmRZ/eDrPsmcRp3mV5JoHPklYs+YR
      050M
      -----END CERTIFICATE-----
checks:
  - id: ac582ccf-e400-83ff-a022-9b55785f0f4a
    name: told
    type: tcp
    target: '127.0.0.1:23095'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: 381b37c9-3b2b-8de9-aa23-4a78f18b4c25
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: 2a4f3600-5380-86d2-ae4c-9e070be34389
    name: steady
    type: tcp
    target: '127.0.0.1:45741'
    interval: 1s
    alert_ids:
      - mail
  - id: 5eec23d5-6f48-84ce-ac89-f50623cfaece
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 202
    body_match: ok
    alert_ids:
      - late
  - id: 8b8bd0d9-274f-8c68-a853-003587244793
    name: flapped
    type: tcp
    target: '127.0.0.1:21612'
    interval: 1s
    alert_ids:
      - late
  - id: ff74175d-1e62-8340-a8e0-3e8b421f2e1e
    name: shop
    type: http
    target: http://127.0.0.1:1/
    interval: 1s
    tags:
      - prod
    after: 1s
    description: Runbook
    quote_body: true
  - id: c658136b-7058-830d-ab40-ca37c2bc74da
    name: job
    type: beat
    every: 24h0m0s
    grace: 1h0m0s
    token: fb8cbff7d6e09b384cdeeb4e8c4de1c4
  - id: adda8e86-75b7-8d5d-a355-efcfac7df356
    name: typo
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    disabled: true
alerts:
  - id: da9c8013-77f8-839d-a20e-e165bff8c4eb
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 17555
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 8cfcf24d-cfcb-8d41-a423-3ee3a8472db1
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: 3b565571-da3f-8335-aea7-7064328cf538
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 6e823935-e1f0-83b3-a50e-7c522684e674
    name: chat
    type: discord
    url: http://127.0.0.1:46733/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 42c40925-0284-8898-a9bd-b7e94c57c46d
    name: vault
    type: discord
    url: {credential: hook}
  - id: d329697a-0639-8a7e-ade2-73ab64be31fa
    name: office
    type: discord
    url: http://127.0.0.1:1/office
    tags:
      - office
    after: 5m0s
    hours: Mon..Fri 08:00 UTC
    hours_for: 10h0m0s
maintenance:
  - id: f0e645fa-8f5e-89b6-ab01-ca841e8d6996
    name: patches
    checks:
      - typo
    schedule: 0 4 29 2 * UTC
    duration: 1m0s
    reason: kernel
    announce: Patches
pages:
  - id: e3c5b659-e255-8ee9-ad84-c02d516e75de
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
  - id: 8c21225b-efc9-85ef-a274-98a5fc6e8495
    name: public
    checks:
      - told
      - flapped
...
