# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 28
updated_at: 2027-01-04T03:32:10.149122Z
updated_by: 1d5b64f0-1396-4de9-ab42-c056819ee87a
private_url: https://example.org/private/
beat_url: https://example.org/beat/
beat_key: 2S/r66owbqBQEsmVARCSBSV491p0Yz76D+/gs508hme/11YmllfGfN46bXxYYb7I5FuHXYqzSHNVVSOsQmPfZjCQCTA0J4m7TtQax7E3dsCS3KIkUXzZS16quIjUMrMWHcwW
peers:
  - node_id: 1d5b64f0-1396-4de9-ab42-c056819ee87a
    name: node1
    advertise: '127.0.0.1:23604'
    fingerprint: sha256:4cf207050bf6d9085b31d7960ecb07869ad4f7c68274f3a21b42abb8bcbdab6f
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQUtScL8kmWO18ZnF2UxkRsDAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkMWQ1YjY0ZjAtMTM5Ni00ZGU5LWFiNDItYzA1
      NjgxOWVlODdhMB4XDTI3MDEwNDAyMzExMVoXDTM3MDEwMTAzMzExMVowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkMWQ1YjY0ZjAtMTM5Ni00ZGU5LWFiNDIt
      YzA1NjgxOWVlODdhMCowBQYDK2VwAyEAiRvgpVgfA5THLW+vbdEuLfVDjKZS7Thl
      jPBAcGdnPGyjPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQAz04BYduZkfDCtMIAE
      m7wkjKmizcnG9vrYcGcE2gZnjwqUkZ6qrRNXyW+FdoQSPXYeQ5KiPjSQVL9s9zYj
      6fcK
      -----END CERTIFICATE-----
checks:
  - id: 10f37166-f769-8665-a35a-91562262eb63
    name: told
    type: tcp
    target: '127.0.0.1:26189'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: 03fec00a-e458-851a-ade0-8bb954dc24a3
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: f7676c90-ce9a-8858-a054-96bd0493ebb3
    name: steady
    type: tcp
    target: '127.0.0.1:38543'
    interval: 1s
    alert_ids:
      - mail
  - id: a7bd781a-d840-8532-a802-9a44d3c6d115
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 202
    body_match: ok
    alert_ids:
      - late
  - id: b890ef48-c6b1-8f8a-a373-638ca55a35c2
    name: flapped
    type: tcp
    target: '127.0.0.1:17235'
    interval: 1s
    alert_ids:
      - late
  - id: 862c07e2-51bc-8343-a052-09c50b2f28dc
    name: shop
    type: http
    target: http://127.0.0.1:1/
    interval: 1s
    tags:
      - prod
    after: 1s
    description: Runbook
    quote_body: true
  - id: 19c8af90-30c6-8ea4-af55-c813a12260f0
    name: job
    type: beat
    every: 24h0m0s
    grace: 1h0m0s
    token: bb51395920f8c6fc000b0a337c8d906a
  - id: 639dff67-32a2-83b1-ab4e-8a0258818e26
    name: typo
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    disabled: true
  - id: 09a79dd6-de01-84b8-a1c0-9f000adaa99a
    name: server
    type: beat
    tags:
      - hosts
    every: 10m0s
    grace: 10m0s
    token: 0805fc13fe0d8df35923cf6ff242a795
  - id: d1dde32b-0318-856b-a288-6dda150b3f7f
    name: dump
    type: beat
    tags:
      - hosts
    every: 24h0m0s
    token: ea8307fdde9168a036ef3fef666cd543
alerts:
  - id: c4c003b8-afca-8222-a4ec-6cccdd2670b3
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 18726
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: ac158939-d667-8b1c-abd7-a43227648e23
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: 2742a20d-4acd-8f69-af0d-34fbd3c9c6ec
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 42f66a8c-ecbe-8a4b-a910-4e65d1140bbf
    name: chat
    type: discord
    url: http://127.0.0.1:35343/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 6f5769e3-1251-8781-a39c-8511be49d603
    name: vault
    type: discord
    url: {credential: hook}
  - id: 7ba24bcd-4833-8fd9-a00d-ff915bce4fdb
    name: office
    type: discord
    url: http://127.0.0.1:1/office
    tags:
      - office
    after: 5m0s
    hours: Mon..Fri 08:00 UTC
    hours_for: 10h0m0s
maintenance:
  - id: 3a6a5a64-6ea4-8746-a053-8fccf734515c
    name: patches
    checks:
      - typo
    schedule: 0 4 29 2 * UTC
    duration: 1m0s
    reason: kernel
    announce: Patches
pages:
  - id: d8a403ff-f29c-87c3-ab9d-46366aa86f3a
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
  - id: a1815a24-c01b-8b37-a4e9-489bc87f48f8
    name: public
    checks:
      - told
      - flapped
...
