title: Mattermost
docs: https://developers.mattermost.com/integrate/webhooks/incoming/
fields:
  url: {help: "Incoming webhook, https://HOST/hooks/…", secret: true}
  channel: {help: "Channel or @person, instead of the webhook's own", default: ""}
url: "{{.url}}"
json:
  text: "{{.Sign}}{{.Message}}"
  channel: "{{.channel}}"
limits: {text: 16383}
# <!channel> is a mention. <url|text> is a link even with an invisible character, so | becomes a similar sign.
defuse: {"@": "@\u200b", "](": "]\u200b(", "<": "<\u200b", "|": "\u2223"}
markdown: backslash
no_previews: {props: {remove_link_preview: "true"}}
results:
  - {status: 400, text: incoming_webhook.decode.app_error, is: failed}
  - {status: 400, text: incoming_webhook.parse.app_error, is: failed}
  - {status: 400, text: incoming_webhook.text.app_error, is: failed}
  - {status: 400, is: retry} # also if the database fails
