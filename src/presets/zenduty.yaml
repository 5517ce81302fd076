# Not tried against an account.
title: Xurrent IMR, formerly Zenduty
docs: https://zenduty.com/docs/generic-integration/
fields:
  url: {help: Generic Integration's address, secret: true}
url: "{{.url}}"
json:
  alert_type: critical
  message: "{{.Summary}}"
  summary: "{{.Text}}"
  entity_id: "{{.Incident}}"
  payload: {tags: "{{.TagText}}"}
events:
  up: none
  expiring: {json: {alert_type: warning}}
  unstable: {json: {alert_type: warning}}
  test: {json: {alert_type: info}}
  acknowledged: {json: {alert_type: acknowledged}}
  recovered: {json: {alert_type: resolved}}
per_incident: true
shares_incidents: true
repeat: merged
