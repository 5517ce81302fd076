# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 28
updated_at: 2027-01-02T23:24:10.979844Z
updated_by: 57f45be6-9dd4-45cd-ad6a-c2982db4f602
private_url: https://example.org/private/
beat_url: https://example.org/beat/
beat_key: yAX1pVI6HZLQ3rKYAj8BBjgXPfxoBUgkkoA2zyz39tg0OAxsqWWfIa2SxBXa1PdoB+fJEFWQEE1KMQWR40uI31M3G66R42JCnPaDWrSRXeqYJZyS6qs8G9Cbnf8yLKF+2M2z
peers:
  - node_id: 57f45be6-9dd4-45cd-ad6a-c2982db4f602
    name: node1
    advertise: '127.0.0.1:26977'
    fingerprint: sha256:89a5bbed91a943da6e69a45a429e4042cc0623cf42c2f4050ca377d4c3fc87f9
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQYpVI65fEspjod6bNIdLkZjAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkNTdmNDViZTYtOWRkNC00NWNkLWFkNmEtYzI5
      ODJkYjRmNjAyMB4XDTI3MDEwMjIyMjMxMFoXDTM2MTIzMDIzMjMxMFowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkNTdmNDViZTYtOWRkNC00NWNkLWFkNmEt
      YzI5ODJkYjRmNjAyMCowBQYDK2VwAyEAhyUbHphFld89lGVOlUUz+Y52TtRN1gv/
      1NiZEnJ/KkijPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQBGqreeG9qdSKVm4NB/
      mcPmdK55aTqKOwqKbCidNVDiwgG0pSgGCC/6rtiFrP36oFxJJRviKz5xqXrQvCvY
      wwgC
      -----END CERTIFICATE-----
checks:
  - id: 162f7e0f-5435-85fe-ac90-7721439d2f30
    name: told
    type: tcp
    target: '127.0.0.1:21503'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: 592f3139-a3b4-8906-a3f7-48c42c309352
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: 70ad7227-7aff-892b-a99c-1dd91084ec21
    name: steady
    type: tcp
    target: '127.0.0.1:43365'
    interval: 1s
    alert_ids:
      - mail
  - id: 84b8ae22-165d-8752-aa31-16cab4b4e972
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 202
    body_match: ok
    alert_ids:
      - late
  - id: 4d15949e-bd57-8d88-a005-69e7f2b7361b
    name: flapped
    type: tcp
    target: '127.0.0.1:32202'
    interval: 1s
    alert_ids:
      - late
  - id: ecfb14fa-01b6-8177-a09a-43fb8674f17a
    name: shop
    type: http
    target: http://127.0.0.1:1/
    interval: 1s
    tags:
      - prod
    after: 1s
    description: Runbook
    quote_body: true
  - id: '0bc468be-bb13-822c-a8e6-c7401a3f7a1c'
    name: job
    type: beat
    every: 24h0m0s
    grace: 1h0m0s
    token: c240d51363c5f48fa3e20702bd38bb9a
  - id: 4c849022-df8d-8243-a7bc-9797c82202f4
    name: typo
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    disabled: true
  - id: 7f3e771e-1f14-8d80-ac1e-987f5e701054
    name: server
    type: beat
    tags:
      - hosts
    every: 10m0s
    grace: 10m0s
    token: 7e3e039e4db4881816cb9e68336ff084
  - id: 7aae7c4e-d2b4-8bbd-aea4-1f721cf823ba
    name: dump
    type: beat
    tags:
      - hosts
    every: 24h0m0s
    token: 54392a5c609e709bd0d9392da1727020
alerts:
  - id: ff0d5b4a-94eb-82fb-ab2b-0905281f153a
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 24117
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 38999c8c-c0ff-8d76-a0fc-9576eeafe4ac
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: 481d7d8b-2e30-8f85-a952-f819f2768456
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: c3fced4b-40c6-81d3-aed9-b79badf527f7
    name: chat
    type: discord
    url: http://127.0.0.1:33709/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: f5009cb4-0a97-852b-a9fe-48a9b9269821
    name: vault
    type: discord
    url: {credential: hook}
  - id: 9eca5250-53f8-8f9b-a217-0a6381fdee39
    name: office
    type: discord
    url: http://127.0.0.1:1/office
    tags:
      - office
    after: 5m0s
    hours: Mon..Fri 08:00 UTC
    hours_for: 10h0m0s
maintenance:
  - id: d700ff29-39e9-8130-af1c-04eb0a192e3c
    name: patches
    checks:
      - typo
    schedule: 0 4 29 2 * UTC
    duration: 1m0s
    reason: kernel
    announce: Patches
pages:
  - id: 698597d2-3508-8236-a95e-55ad0d2e0225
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
  - id: 27aa636e-4211-83da-a026-146da3697297
    name: public
    checks:
      - told
      - flapped
...
