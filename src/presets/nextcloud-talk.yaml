title: Nextcloud Talk
docs: https://nextcloud-talk.readthedocs.io/en/latest/chat/#sending-a-new-chat-message
fields:
  server: {help: "URL, such as https://cloud.example.org"}
  user: {help: User who posts the messages}
  password: {help: App password of that user, secret: true}
  conversation: {help: Part after /call/ in the conversation's URL, pattern: "[a-z0-9]+"}
url: "{{.server}}/ocs/v2.php/apps/spreed/api/v1/chat/{{.conversation}}"
basic: "{{.user}}:{{.password}}"
headers: {OCS-APIRequest: "true", Accept: application/json}
json:
  message: "{{.Sign}}{{.Message}}"
limits: {message: 32000}
defuse: {"@": "@\u200b", "](": "]\u200b("}
markdown: backslash
results:
  - {status: 400, is: retry} # any error that has no status of its own
  - {status: 412, is: blocked} # the lobby is active
