title: Google Chat
docs: https://developers.google.com/workspace/chat/quickstart/webhooks
fields:
  url: {help: "Space's webhook, https://chat.googleapis.com/v1/spaces/…", secret: true}
url: "{{.url}}&messageReplyOption=REPLY_MESSAGE_FALLBACK_TO_NEW_THREAD"
json:
  text: "{{.Sign}}{{.Message}}"
  thread: {threadKey: "{{.Incident}}"}
limits: {text: 10000}
defuse: {"<": "<\u200b"}
markdown: code
