title: Zulip
docs: https://zulip.com/api/send-message
fields:
  server: {help: "Organisation, such as https://example.zulipchat.com"}
  email: {help: Bot's address}
  key: {help: Bot's API key, secret: true}
  to: {help: Names of channels}
url: "{{.server}}/api/v1/messages"
basic: "{{.email}}:{{.key}}"
form:
  type: stream
  to: "{{.to}}"
  topic: '{{if eq .Count 1}}{{.Check.Name}}{{else}}several checks{{end}}'
  content: "{{.Sign}}{{.Message}}"
limits: {topic: 60, content: 10000}
defuse: {"@": "@\u200b", "](": "]\u200b("}
markdown: code
results:
  - {status: 400, json: {code: STREAM_DOES_NOT_EXIST}, is: blocked}
