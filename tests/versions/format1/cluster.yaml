# The cluster configuration. Edit it on any node, or use quctl. The cluster sets version,
# updated_at and updated_by. Do not remove the last line.
version: 15
updated_at: 2026-12-25T20:02:45.122462Z
updated_by: 0dddc282-81fb-4325-a8e1-2d4395784c14
peers:
  - node_id: 0dddc282-81fb-4325-a8e1-2d4395784c14
    name: vm
    advertise: '127.0.0.1:18304'
    fingerprint: sha256:e715977c7accb068a059575d93cf16586fdb4e1f3e29ecc84c3242f759a95d65
    cert_pem: |
      -----BEGIN CERTIFICATE-----
      MIIBfzCCATGgAwIBAgIQQlYJUtzbkSnLoeXOtF89XjAFBgMrZXAwQTEQMA4GA1UE
      ChMHcXVwdGltZTEtMCsGA1UEAxMkMGRkZGMyODItODFmYi00MzI1LWE4ZTEtMmQ0
      Mzk1Nzg0YzE0MB4XDTI2MTIyNTE5MDIyMloXDTM2MTIyMjIwMDIyMlowQTEQMA4G
      A1UEChMHcXVwdGltZTEtMCsGA1UEAxMkMGRkZGMyODItODFmYi00MzI1LWE4ZTEt
      MmQ0Mzk1Nzg0YzE0MCowBQYDK2VwAyEA9hwTHnDiecbZipY9cLSqzFQ9aQawWWlE
      lTR6UHAGbqajPzA9MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMB0GA1Ud
      JQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAFBgMrZXADQQDGUYcn+7kfWoT/Pnik
      6YyAtbjws+ZklR5LBXBM10vDw/hwTugPOWcNaBEmeYL2F2UhyiS76oiAJ2cAGkL9
      GbED
      -----END CERTIFICATE-----
checks:
  - id: 1c9dc6cf-4e7c-8f4b-a6be-5c1bf72a7353
    name: told
    type: tcp
    target: '127.0.0.1:26072'
    interval: 1s
    alert_ids:
      - mail
      - chat
  - id: c5149c4d-6ac3-8361-a3fe-bc1117a2c695
    name: paused
    type: tcp
    target: '127.0.0.1:1'
    interval: 1s
    alert_ids:
      - mail
    disabled: true
  - id: 4dac3d57-7975-87e8-a773-0ad185f357a5
    name: steady
    type: tcp
    target: '127.0.0.1:40149'
    interval: 1s
    alert_ids:
      - mail
  - id: 0d98c84a-4e8d-808d-acba-0a8a88bbea98
    name: untold
    type: http
    target: http://user:secret@127.0.0.1:1/
    interval: 1s
    expect_status: 204
    body_match: ok
    alert_ids:
      - late
  - id: 9d40327f-9a38-8a75-a82b-53bad87d3f9a
    name: flapped
    type: tcp
    target: '127.0.0.1:27153'
    interval: 1s
    alert_ids:
      - late
alerts:
  - id: e35b99f0-a9d2-8aa5-a36d-0b22c20850b4
    name: mail
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 31195
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: f779c330-67d7-82ba-a7e4-ff70ca10b1f6
    name: late
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
    subject_template: 'late {{.Verb}} {{.Check.Name}}'
    body_template: '{{.Check.Target}}'
  - id: 2b045675-54e4-82c9-a65d-7799dc535636
    name: login
    type: smtp
    smtp_host: 127.0.0.1
    smtp_port: 1
    smtp_user: user
    smtp_password: hunter2
    smtp_from: q@example.org
    smtp_to:
      - ops@example.org
  - id: c168f54c-9957-8956-afac-68b2998cdc05
    name: chat
    type: discord
    url: http://127.0.0.1:34755/api/webhooks/1/token-of-the-webhook
    body_template: 'chat {{.Verb}} {{.Check.Name}}'
  - id: 7292ef3e-27af-8ae3-a6c1-67818f9690ea
    name: vault
    type: discord
    url: {credential: hook}
...
