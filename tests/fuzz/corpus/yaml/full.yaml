# comment
version: 7
updated_at: 2026-05-12T15:01:32.123457Z
updated_by: a7f3
election_timeout: 500ms
peers:
  - node_id: a7f3
    advertise: alpha.example.com:9901
    fingerprint: sha256:1111111111111111111111111111111111111111111111111111111111111111
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      -----END CERTIFICATE-----
checks:
  - {id: c1, name: home, type: http, target: 'https://u:p@h/', interval: 30s, timeout: 40s, expect_status: 204}
  - {id: c2, name: db, type: tcp, target: 'db:5432', alert_ids: [ops, "12"], suppress_alert_ids: [x]}
alerts:
  - id: a1
    name: ops
    type: smtp
    default: yes
    smtp_password: {kept: true}
    smtp_to: [ops@example.com]
    body_template: |-
      {{if eq .Verb "DOWN"}}

        indented
      {{end}}
upstreams: [1, 2.5, null, {a: {b: []}}]
...
