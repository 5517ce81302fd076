# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 57
updated_at: 2027-01-05T16:29:18.019947Z
updated_by: 7bee741a-8543-45af-9fb9-bc53d175998f
private_url: https://example.org/private/
beat_url: https://example.org/beat/
beat_key: 8LGDsoGMMLLWHPZaghIyudtyoOp6uvSeO3pyFoa/aSPFK589zrQB/JBFZq+8rlCDHPDYQR6HppyL/domdlGlcw8FlnMDL0TLxKKy41ThTCfVFHQ4WI1EUI0WibaJC1EPk7Gs
peers:
  - node_id: 7bee741a-8543-45af-9fb9-bc53d175998f
    name: node1
    advertise: '127.0.0.1:31024'
    fingerprint: sha256:c4c2036b404c25530f0cabb2d59d475fa2a7d1de4a0930013041ee301c7ec33f
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQUuORUgpvMbmyWATLeXNwPjAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkN2JlZTc0MWEtODU0My00NWFmLTlmYjktYmM1
      M2QxNzU5OThmMB4XDTI3MDEwNTE1MjgxMVoXDTM3MDEwMjE2MjgxMVowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkN2JlZTc0MWEtODU0My00NWFmLTlmYjkt
      YmM1M2QxNzU5OThmMCowBQYDK2VwAyEAMwA0mLC6DXAOSipdogWKCG8oa7FhKbxa
      hwT0KA1tZFGjPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQAuiHMV/HLODmbT3P+m
      TagJhKAdULUBXFCuiOPDWKEA9SGQ8KeijsaGlA6vbFPUnRa7kFINoh/Usx/+/Wjw
      O+YL
      -----END CERTIFICATE-----
checks:
  - id: 5cfed7ba-8cf2-8a16-ab43-5d1b2b1b369e
    name: star
    type: http
    target: http://127.0.0.1:1/
    interval: 1h0m0s
    disabled: true
    json_comparisons:
      - 'a[*].b >= 1'
  - id: c39de3c9-ef17-8d7e-a9c0-cc8ecad7ec52
    name: records
    type: dns
    target: '*.example.test'
    interval: 1h0m0s
    disabled: true
    dns_record: HTTPS
    resolvers:
      - localhost
  - id: 626178ea-f662-8c2e-a4c3-dcc5e54cde84
    name: answers
    type: dns
    target: example.test
    interval: 1h0m0s
    disabled: true
    dns_record: CNAME
    dns_answers:
      - bücher.test
    resolvers:
      - '127.0.0.1:1'
  - id: d65dfeb6-9945-8fa4-a56b-9e9066af54fc
    name: books
    type: tcp
    target: bücher.test:443
    interval: 1h0m0s
    disabled: true
  - id: 6b65d79d-85b4-8dd7-a8d9-658ca2e421c5
    name: monthly
    type: beat
    schedule: 0 3 1 * 1 UTC
  - id: e2734043-10b7-8232-ae08-d2061181ae91
    name: stale
    type: dns
    target: example.test
    disabled: true
    dns_record: MX
    resolvers:
      - '127.0.0.1:1'
  - id: f7b813a0-6132-8535-a7da-b39c8146dfce
    name: stale-cron
    type: beat
    schedule: '*-01-01 05:00 UTC'
  - id: 5dcb7c0a-ecb9-8650-a8a9-2e2585916d92
    name: paged
    type: tcp
    target: '127.0.0.1:30353'
    interval: 1s
    alert_ids:
      - manager
      - phone
  - id: bef17f25-578b-80c0-ad1d-6a633b50b547
    name: told
    type: tcp
    target: '127.0.0.1:19723'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: 3075c5f9-387b-8140-acad-3be8754cd45f
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: cf9682b6-3f1a-8da9-a629-0890ca234c82
    name: steady
    type: tcp
    target: '127.0.0.1:42109'
    interval: 1s
    alert_ids:
      - mail
  - id: f2ca045b-080c-838c-afe7-0118890d45a1
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 202
    body_match: ok
    alert_ids:
      - late
  - id: 8579badd-33dd-831c-a4c9-5ff3594760e4
    name: flapped
    type: tcp
    target: '127.0.0.1:32495'
    interval: 1s
    alert_ids:
      - late
  - id: 88814278-1309-8880-a7d5-bf4e798a01ed
    name: shop
    type: http
    target: http://127.0.0.1:1/
    interval: 1s
    tags:
      - prod
    after: 1s
    description: Runbook
    quote_body: true
  - id: c5092cac-823d-81f4-a767-d427f557f91d
    name: job
    type: beat
    every: 24h0m0s
    grace: 1h0m0s
    token: 37db45692acd1619d4f1a8de4bc5c75e
  - id: 4ce7e389-b408-808e-abf4-e87e2404218c
    name: typo
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    disabled: true
  - id: f51d30ee-649a-8932-a514-3df4f33af485
    name: orders
    type: postgres
    target: '127.0.0.1:1'
    tags:
      - data
    disabled: true
    user: monitor
    password: of-postgres
    database: shop
    insecure: true
  - id: 97234648-c243-840b-aca5-92132b54feac
    name: wiki
    type: mysql
    target: '127.0.0.1:1'
    tags:
      - data
    disabled: true
    user: monitor
    password: {credential: wiki}
  - id: 34939271-4e1f-8bed-a249-830bd678760f
    name: queue
    type: redis
    target: '127.0.0.1:1'
    tags:
      - data
    disabled: true
    password: of-redis
    tls: true
  - id: 354c85fb-5c10-8e52-aa80-0342addf0ea6
    name: broker
    type: mqtt
    target: '127.0.0.1:1'
    tags:
      - data
    disabled: true
  - id: 4eef8385-5700-89d3-a4b2-1841ab73c494
    name: events
    type: mongodb
    target: '127.0.0.1:1'
    tags:
      - data
    disabled: true
  - id: b316ff23-6e13-8647-af8b-b9a315cbff6e
    name: server
    type: beat
    tags:
      - hosts
    every: 10m0s
    grace: 10m0s
    token: 2cd9dbdba4eec9c52d78bacc456d2509
  - id: 4f1588da-a5ed-839d-af06-19c56d0595d0
    name: dump
    type: beat
    tags:
      - hosts
    every: 24h0m0s
    token: d3bc42c63b78c3416ce72c7dee7c5630
alerts:
  - id: b4def412-9941-8179-aaef-91ec62da6636
    name: phone
    type: ntfy
    server: http://127.0.0.1:30360
    topic: outages
    after: 1s
    time_zone: Europe/Berlin
  - id: ad339335-7b62-84cc-ab3f-4cfe75dec034
    name: manager
    type: alertmanager
    severity: second
    url: http://127.0.0.1:45541/api/webhooks/1/token-of-the-webhook
  - id: 2ad95dec-8184-87d9-a131-451b26d847be
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 24588
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 0796c2b9-ac1d-8a51-a033-54fd12ee77b7
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: bcc3d8e0-4d93-8812-a421-7b7e12b241f3
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: 1d89366e-c07e-8889-aff3-e8dfc245973d
    name: chat
    type: discord
    url: http://127.0.0.1:36843/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 183f95fa-8dbd-8635-a4bb-619d249565ea
    name: vault
    type: discord
    url: {credential: hook}
  - id: d7272610-3d04-8568-adab-38e3e115c0f1
    name: office
    type: discord
    url: http://127.0.0.1:1/office
    tags:
      - office
    after: 5m0s
    hours: Mon..Fri 08:00 UTC
    hours_for: 10h0m0s
maintenance:
  - id: 743b0389-a88c-89fd-a7b1-914c4eb08926
    name: rotation
    checks:
      - monthly
    schedule: 0 4 1 * 1 UTC
    duration: 1m0s
  - id: 75ca66d5-59bb-885d-af6f-78b7badde8b5
    name: patches
    checks:
      - typo
    schedule: 0 4 29 2 * UTC
    duration: 1m0s
    reason: kernel
    announce: Patches
pages:
  - id: 42679dab-cbfc-80cc-a821-5c0109a4ad88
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
  - id: e89f9c35-f100-85b0-af9e-71f44a372647
    name: public
    checks:
      - told
      - flapped
...
