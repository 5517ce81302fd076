storage: {type: sqlite}
alerting:
  slack: {webhook-url: '${HOOK}'}
  email: {from: q@example.org, password: hunter$$, host: 127.0.0.1, port: 587, to: 'a@example.org,b@example.org'}
  twilio: {sid: AC0123456789abcdef0123456789abcdef, token: hunter, from: +15550100, to: +15550101}
  custom: {url: 'https://127.0.0.1/hunter'}
maintenance: {start: 23:00, duration: 1h, timezone: Europe/Berlin, every: [Monday, Thursday]}
defaults: &defaults
  url: $TARGET
  interval: 1s
endpoints:
  - <<: *defaults
    name: api
    group: core services
    headers: {Accept: application/json, X-Key: hunter}
    conditions:
      - "[STATUS] == any(200, 429)"
      - "[BODY].items[0].state == UP"
      - "[BODY] == pat(*items*UP*)"
      - "[BODY] != pat(*error*)"
      - "len([BODY].items) < 5"
  - <<: *defaults
    name: forbidden text
    conditions: ["[STATUS] < 300", "[BODY] != pat(*UP*)"]
  - name: db
    url: tcp://127.0.0.1:1
    conditions: ["[CONNECTED] == true", "[RESPONSE_TIME] < 300"]
    alerts: [{type: slack, failure-threshold: 5}, {type: custom}, {type: email, enabled: false}]
    maintenance-windows: [{start: "07:30", duration: 40m}]
  - {name: mx, url: 'starttls://127.0.0.1:1', client: {timeout: 5s, insecure: true}, enabled: false,
     alerts: [{type: email}, {type: twilio}]}
  - name: zone
    url: 127.0.0.1
    dns: {query-name: example.com, query-type: A}
    conditions: ["[BODY] == 192.0.2.1", "[DNS_RCODE] == NOERROR"]
  - {name: closed, url: 'tcp://127.0.0.1:23', interval: 1s, conditions: ["[CONNECTED] == false"]}
  - {name: game, url: 'udp://127.0.0.1:1'}
external-endpoints:
  - {name: backup, token: hunter-hunter-hunter-hunter, heartbeat: {interval: 24h}}
