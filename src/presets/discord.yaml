title: Discord
docs: https://docs.discord.com/developers/resources/webhook#execute-webhook
fields:
  url: {help: "Channel's webhook, https://discord.com/api/webhooks/…", secret: true}
url: "{{.url}}?wait=true" # otherwise Discord answers before it has saved the message
json:
  content: "{{.Sign}}{{.Message}}{{if .Sign}}\n-# notice {{.ID}}{{end}}"
  allowed_mentions: "{{.Mentions}}"
limits: {content: 2000}
defuse: {"@everyone": "@\u200beveryone", "@here": "@\u200bhere", "<@": "<@\u200b", "](": "]\u200b("}
markdown: backslash
no_previews: {flags: 4} # SUPPRESS_EMBEDS
repeat: visible
