title: Slack
docs: https://docs.slack.dev/messaging/sending-messages-using-incoming-webhooks/
fields:
  url: {help: "Incoming webhook, https://hooks.slack.com/services/…", secret: true}
url: "{{.url}}"
json:
  text: "{{.Sign}}{{.Message}}"
limits: {text: 35000}
escape: {"&": "&amp;", "<": "&lt;", ">": "&gt;"}
markdown: code
no_previews: {unfurl_links: false, unfurl_media: false}
results:
  - {status: 410, is: blocked} # the channel is archived
