version: 12
updated_at: 2026-05-12T15:01:32.123456789+02:00
peers: [{node_id: a7f3, advertise: 'alpha.example.com:9901'}]
resolvers: [127.0.0.1, dns.example.com]
checks:
  - {id: 1, name: web, type: http, target: 'http://u:hunter@127.0.0.1:1', interval: 5s, timeout: 10s, expect_status: 999,
     body_match: Hello, alert_ids: [x1, lost, gone], suppress_alert_ids: [ops]}
  - {id: 1, name: web, type: tcp, target: '127.0.0.1:1', interval: 1ns, body_match: x, disabled: true}
  - {name: "a\nb", type: icmp, target: 127.0.0.1, interval: 48h0m0s, timeout: -5s}
  - {type: tls, target: 127.0.0.1, tls_server_name: example.com, tls_warn_days: 30}
  - {name: zone, type: dns, target: example.com, dns_record: txt, dns_expect: spf, dns_resolver: '127.0.0.1:5353'}
  - {name: ftp, type: ftp, target: h}
  - {name: no scheme, type: http, target: example.com}
alerts:
  - {id: x1, name: chat, type: discord, discord_webhook: 'https://127.0.0.1:1/hunter', body_template: 'a {{lower .Verb}}'}
  - {id: x2, name: ops, type: smtp, default: true, smtp_host: 127.0.0.1, smtp_port: 99999, smtp_starttls: true,
     smtp_user: u, smtp_password: hunter, smtp_from: a@b, smtp_to: [c@d, nobody], subject_template: '{{.Verb}}'}
  - {id: x3, name: lost, type: smtp}
