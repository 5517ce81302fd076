# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 28
updated_at: 2027-01-04T03:39:04.424256Z
updated_by: 329c8139-ff11-4d10-8a06-15d607c43820
private_url: https://example.org/private/
beat_url: https://example.org/beat/
beat_key: z4mxlFKi56pS/7obJspHFoGAhqyoGWCM3FDlSinm5N36HloZJ4IBwq0iPzj/+P4hnMUT8UpR2eYxhThTKhhsdo0tzgIxj+oxT4kSO0zcHXfXJycIQoAdjwZYHjgOJ/29bQgd
peers:
  - node_id: 329c8139-ff11-4d10-8a06-15d607c43820
    name: node1
    advertise: '127.0.0.1:32257'
    fingerprint: sha256:005bbbf2e305a3839ea4c5a8ffcb316a47016d9a384db0ef0b48e0c3103f33fd
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQQ1GDrUd/QCIojp1Uf7gmNDAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkMzI5YzgxMzktZmYxMS00ZDEwLThhMDYtMTVk
      NjA3YzQzODIwMB4XDTI3MDEwNDAyMzgwMVoXDTM3MDEwMTAzMzgwMVowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkMzI5YzgxMzktZmYxMS00ZDEwLThhMDYt
      MTVkNjA3YzQzODIwMCowBQYDK2VwAyEAf8nd2srLVWSVcVUg6LAX2wYK09xVfHxW
      Qh3JBgRf7NmjPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQBTdcMIE67A0qgRHXZo
      rWfWfTTEVp2TSEhK2lM/V8Yz7oGKlDhtP3PJIVVrVanS6Ko5jWyCy/A/lTVbrkVA
      td8L
      -----END CERTIFICATE-----
checks:
  - id: 627b60a5-28b4-8350-a123-2bf52af9a877
    name: told
    type: tcp
    target: '127.0.0.1:27080'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: 67d4fe9f-44a2-84c0-a25b-aedc14eb9ee4
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: c52e8fca-41ee-85da-aeee-b073e818ba38
    name: steady
    type: tcp
    target: '127.0.0.1:44335'
    interval: 1s
    alert_ids:
      - mail
  - id: 59c7e058-da0b-8a93-ab13-f36014492cc7
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 202
    body_match: ok
    alert_ids:
      - late
  - id: 99f200e7-f975-8ee6-a1e1-5dfadff4c74b
    name: flapped
    type: tcp
    target: '127.0.0.1:28958'
    interval: 1s
    alert_ids:
      - late
  - id: 2d9165ed-850c-8764-ad9e-e82252a40d16
    name: shop
    type: http
    target: http://127.0.0.1:1/
    interval: 1s
    tags:
      - prod
    after: 1s
    description: Runbook
    quote_body: true
  - id: 5161377a-dd60-88f7-a9e7-003846e927c8
    name: job
    type: beat
    every: 24h0m0s
    grace: 1h0m0s
    token: 2e21861a776d29d1e7be19c81335c7e1
  - id: 1e2a5bd6-88f2-8260-aab5-091308edaf37
    name: typo
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    disabled: true
  - id: 44b3e3f5-8463-817a-ade9-01484a3b065d
    name: server
    type: beat
    tags:
      - hosts
    every: 10m0s
    grace: 10m0s
    token: cd3511e3c36aff994b32611f4d2f604c
  - id: 3da305f0-691c-84a6-ab0c-ac23a6bbe22d
    name: dump
    type: beat
    tags:
      - hosts
    every: 24h0m0s
    token: e8edfcb2f9a60bb4f21270de0e8686f9
alerts:
  - id: ec09199e-b82a-8a7e-a3e4-3a0962b99c42
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 22261
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 96c8f1a6-9fe7-8302-a543-bc06434d2c10
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: 50d6fd33-2769-8569-a30d-f8256ceaff49
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 0dc9eb6e-ebd7-8629-a27d-2b8eeaf522e0
    name: chat
    type: discord
    url: http://127.0.0.1:35083/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 7400f522-a016-8cad-af10-87da166bfabb
    name: vault
    type: discord
    url: {credential: hook}
  - id: 2806da0a-418e-8d33-a47f-ecd6635ae7f1
    name: office
    type: discord
    url: http://127.0.0.1:1/office
    tags:
      - office
    after: 5m0s
    hours: Mon..Fri 08:00 UTC
    hours_for: 10h0m0s
maintenance:
  - id: ae6d2a3c-8c8e-8b51-a857-b29f757c7ca3
    name: patches
    checks:
      - typo
    schedule: 0 4 29 2 * UTC
    duration: 1m0s
    reason: kernel
    announce: Patches
pages:
  - id: 30254588-906e-889c-a19a-edc882e81fc1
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
  - id: 34477ae3-7699-8e34-a6af-938a4c1bf529
    name: public
    checks:
      - told
      - flapped
...
