# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 57
updated_at: 2027-01-09T10:33:52.644872Z
updated_by: 8b0a6bbc-e99d-4d01-bbdb-a27ce6c45406
private_url: https://example.org/private/
beat_url: https://example.org/beat/
beat_key: rhHD2UqHU1ioEb8VdBs5WDqNNYSai4qcAgi9J5a+4k/7IHwqS6De2q/ULlEJGg1X0tOlili9hArB6HL8tGzZ8i3Dx1TqZLlFAaFiN7dzDGas/TBeYG63XxnePhV8RTZC/14M
peers:
  - node_id: 8b0a6bbc-e99d-4d01-bbdb-a27ce6c45406
    name: node1
    advertise: '127.0.0.1:26646'
    fingerprint: sha256:1e109c57fead9e978f09df792d0d5291e3b92f1eaf45570571274f2ce9aa45f7
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQZcRMgQVdr+c4SNbpFNH4wzAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkOGIwYTZiYmMtZTk5ZC00ZDAxLWJiZGItYTI3
      Y2U2YzQ1NDA2MB4XDTI3MDEwOTA5MzI0OVoXDTM3MDEwNjEwMzI0OVowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkOGIwYTZiYmMtZTk5ZC00ZDAxLWJiZGIt
      YTI3Y2U2YzQ1NDA2MCowBQYDK2VwAyEAobe+GIxvyvh9mTB/dgaBaD9NaQ1rdlnr
      t9P+1ukOMLSjPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQBpHTzfRxNUi6zz1TuI
      GbBBuB+B2wQxpfcGJfANqd2/D/+5c7YYl8EUoazFxWfYWbgIWxbenw8j9PArXosd
      kt0L
      -----END CERTIFICATE-----
checks:
  - id: f24cde56-aea0-8f8b-a35b-eeb3043352d9
    name: star
    type: http
    target: http://127.0.0.1:1/
    interval: 1h0m0s
    disabled: true
    json_comparisons:
      - 'a[*].b >= 1'
  - id: bfa09f86-c798-8023-a7c3-9ade900f91a9
    name: records
    type: dns
    target: '*.example.test'
    interval: 1h0m0s
    disabled: true
    dns_record: HTTPS
    resolvers:
      - localhost
  - id: 376aae41-3a14-8fed-a397-49531a42a5b2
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
  - id: cd1ce547-4d4b-8506-aea8-4ce75789e540
    name: books
    type: tcp
    target: bücher.test:443
    interval: 1h0m0s
    disabled: true
  - id: 5d6f6358-8ffb-86ba-af5c-a21699915827
    name: monthly
    type: beat
    schedule: 0 3 1 * 1 UTC
  - id: c562067b-5abe-8091-a48c-a0e5de77a057
    name: paged
    type: tcp
    target: '127.0.0.1:31530'
    interval: 1s
    alert_ids:
      - manager
      - phone
  - id: a498513f-8a99-8d87-a109-5ba09326c1c3
    name: told
    type: tcp
    target: '127.0.0.1:26940'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: 116fadfe-d879-87aa-a7f7-2707cd771c1c
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: c392babb-e12f-8caa-ac83-f84233e7edc3
    name: steady
    type: tcp
    target: '127.0.0.1:42037'
    interval: 1s
    alert_ids:
      - mail
  - id: 64789ced-674a-824a-a26e-6bddb6f75d03
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 202
    body_match: ok
    alert_ids:
      - late
  - id: 143c2854-c1d7-8a3d-ac37-95ce110482e3
    name: flapped
    type: tcp
    target: '127.0.0.1:29409'
    interval: 1s
    alert_ids:
      - late
  - id: 67a309a9-3abe-8431-a161-3e8660f35b44
    name: shop
    type: http
    target: http://127.0.0.1:1/
    interval: 1s
    tags:
      - prod
    after: 1s
    description: Runbook
    quote_body: true
  - id: 5abc12f6-d32f-8ef6-a69a-59b1ff7293b7
    name: job
    type: beat
    every: 24h0m0s
    grace: 1h0m0s
    token: e0644de6a18ecd835ae6415c4bd6f409
  - id: ba6c9f73-de2b-8585-a1be-5e35004cae47
    name: typo
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    disabled: true
  - id: 9cf2be15-110e-895d-a965-33567ff5eefd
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
  - id: 95254cf3-c035-8040-ac4f-869f54ab0ab8
    name: wiki
    type: mysql
    target: '127.0.0.1:1'
    tags:
      - data
    disabled: true
    user: monitor
    password: {credential: wiki}
  - id: 2ade49b3-8caf-88f5-a150-0b3cb649ef2a
    name: queue
    type: redis
    target: '127.0.0.1:1'
    tags:
      - data
    disabled: true
    password: of-redis
    tls: true
  - id: a8f82bfc-2d5d-8036-ad09-6bd800ac52d3
    name: broker
    type: mqtt
    target: '127.0.0.1:1'
    tags:
      - data
    disabled: true
  - id: 75a97289-3ed1-895e-a606-895ff1f00c7f
    name: events
    type: mongodb
    target: '127.0.0.1:1'
    tags:
      - data
    disabled: true
  - id: 30609419-78f1-8c9f-a623-9d61f58bdc46
    name: server
    type: beat
    tags:
      - hosts
    every: 10m0s
    grace: 10m0s
    token: 56b69cb50a3096c4610b46b490167666
  - id: eabdc540-253d-8490-ab4e-f39e613b94ea
    name: dump
    type: beat
    tags:
      - hosts
    every: 24h0m0s
    token: d7d8b41b31f880eab1e5378f34d04cc3
  - id: f5843665-403f-837e-ae1f-5c4a347c42e4
    name: rpc
    type: grpc
    target: '127.0.0.1:1'
    tags:
      - shop
      - prod
    disabled: true
    grpc_service: shop.Cart
    no_default_alerts: true
    owner: ci
  - id: 2f99adbb-4eb7-8b55-aeca-ecdd54bfa7d5
    name: portal
    type: http
    target: http://127.0.0.1:1/
    disabled: true
    login_url: http://127.0.0.1:1/login
    login_data: password=of-portal
    login_token: token
alerts:
  - id: 5ab2e893-956d-841a-a462-1e5f73620bef
    name: phone
    type: ntfy
    server: http://127.0.0.1:24629
    topic: outages
    after: 1s
    time_zone: Europe/Berlin
  - id: 85e54248-9283-83ae-a3d1-246d2e2c04c0
    name: manager
    type: alertmanager
    severity: second
    url: http://127.0.0.1:35197/api/webhooks/1/token-of-the-webhook
  - id: d6e09cee-cff5-8999-a4cc-2b8b3ff75681
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 22987
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: e8023242-2762-8eef-a2e9-743e35c180b2
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: 92ffae43-310a-87cc-a6ff-cef16b82235c
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    smtp_starttls: false
  - id: b79bb789-4893-8065-a7fa-792fd5f25a5e
    name: chat
    type: discord
    url: http://127.0.0.1:34871/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 9ccd95f2-4af1-8f5f-a395-21ceae4a312d
    name: vault
    type: discord
    url: {credential: hook}
  - id: f1586c7b-bb4c-84d4-a47c-8815f642c1e4
    name: office
    type: discord
    url: http://127.0.0.1:1/office
    tags:
      - office
    after: 5m0s
    hours: Mon..Fri 08:00 UTC
    hours_for: 10h0m0s
  - id: 35c71ac3-5e07-8ba4-ac4b-09c3ccc3a618
    name: pager
    type: pagerduty
    key: 0123456789abcdef0123456789abcdef
    server: http://127.0.0.1:1
    tags:
      - shop+prod
    separate: true
maintenance:
  - id: e7365760-b1ca-82e1-a66d-2be30a33e8b7
    name: rotation
    checks:
      - monthly
    schedule: 0 4 1 * 1 UTC
    duration: 1m0s
  - id: 1fb55d56-60fa-8598-a251-ce209eebc1a4
    name: patches
    checks:
      - typo
    schedule: 0 4 29 2 * UTC
    duration: 1m0s
    reason: kernel
    announce: Patches
pages:
  - id: b5b6bd99-5405-8c6c-ae2c-1549947c46c1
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
  - id: 1bd7ff2d-652f-84c8-adb9-ac9bdb52b380
    name: hidden
    noindex: true
    tags:
      - shop+prod
  - id: ce8ba20b-cf4e-8c1e-a89b-919a7c889620
    name: public
    checks:
      - told
      - flapped
...
