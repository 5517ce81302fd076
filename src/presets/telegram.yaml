title: Telegram
docs: https://core.telegram.org/bots/api#sendmessage
fields:
  token: {help: "Bot's token, from @BotFather", secret: true, pattern: "[0-9]+:[A-Za-z0-9_-]+"}
  to: {help: "Chats, by number or @channelname"}
  topic: {help: Number of a topic in a group that has them, pattern: "[0-9]*", default: ""}
url: https://api.telegram.org/bot{{.token}}/sendMessage
json: # without parse_mode: text is text
  chat_id: "{{.to}}"
  message_thread_id: "{{.topic}}"
  text: "{{.Sign}}{{.Message}}"
  link_preview_options: {is_disabled: true}
limits: {text: 4096}
defuse: {"@": "@\u200b"}
