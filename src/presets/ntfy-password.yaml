title: ntfy with a password
docs: https://docs.ntfy.sh/publish/#username-password
fields:
  topic: {help: "Topic, which also acts as the password for readers", secret: true, pattern: "[-_A-Za-z0-9]{1,64}"}
  server: {help: "URL of the server, without the topic", default: "https://ntfy.sh"}
  user: {help: User who may write to the topic}
  password: {help: Password of that user, secret: true}
  priority: {help: "Priority of DOWN, from 1 to 5, the loudest", pattern: "[1-5]", default: 4}
url: "{{.server}}"
basic: "{{.user}}:{{.password}}"
json:
  topic: "{{.topic}}"
  title: "{{.Sign}}{{.Title}}"
  message: "{{.Text}}"
  click: "{{.RemoteLink}}"
  sequence_id: "{{.ID}}" # from server 2.16 on a repeat replaces the first; older ones show both
events:
  down: {json: {priority: "{{.priority}}"}}
limits: {title: 250, message: 1365} # 4,096 bytes; what is longer becomes an attachment
repeat: merged
