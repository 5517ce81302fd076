alerting:
  slack: {webhook-url: "https://hooks.slack.com/services/T0/B0/x", default-alert: {description: "it failed"}, overrides: [{group: core, webhook-url: "https://hooks.slack.com/services/T0/B1/y"}]}
endpoints:
- {name: Customers, group: core, url: "https://example.com/api/Customers", conditions: ["[STATUS] == 200"], alerts: [{type: slack}]}
- {name: Customers, group: edge, url: "https://edge.example.com/api/Customers", conditions: ["[STATUS] == 200"], alerts: [{type: slack}]}
- {name: "example.com/Default.aspx", url: "https://example.com/Default.aspx", conditions: ["[STATUS] == 200", "[DOMAIN_EXPIRATION] > 720h"], maintenance-windows: [{start: "02:00", duration: 1h}]}
- {name: calendar, url: "http://nas:5232/joe@example.com/", conditions: ["[STATUS] == 200"], alerts: [{type: slack, minimum-reminder-interval: 1h, provider-override: {webhook-url: "https://hooks.slack.com/services/T0/B2/z"}}]}
- {name: db, url: "tcp://db:5432", conditions: ["[CONNECTED] == true"]}
external-endpoints:
- {name: nightly-backup-2024, token: abcdefghijklmnopqrstuvwx, heartbeat: {interval: 24h}}
