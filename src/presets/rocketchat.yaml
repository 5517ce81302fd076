# Not tried against a server: the length is its setting "Maximum allowed characters per message", 5,000 by default.
title: Rocket.Chat
docs: https://docs.rocket.chat/docs/integrations
fields:
  url: {help: "Incoming webhook, https://HOST/hooks/…", secret: true}
  channel: {help: "#channel or @person, instead of the webhook's own", default: ""}
url: "{{.url}}"
json:
  text: "{{.Sign}}{{.Message}}"
  channel: "{{.channel}}"
limits: {text: 5000}
# <url|text> is a link even with an invisible character, so | becomes a similar sign.
defuse: {"@": "@\u200b", "](": "]\u200b(", "<": "<\u200b", "|": "\u2223"}
markdown: code
no_previews: {parseUrls: false}
results:
  - {status: 400, text: error-message-size-exceeded, is: failed}
  - {status: 400, is: retry} # any exception while it posts
