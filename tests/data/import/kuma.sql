-- The tables of kuma.db, with only some of their columns.
CREATE TABLE monitor (id INTEGER PRIMARY KEY, name, type, active DEFAULT 1, interval DEFAULT 60, timeout DEFAULT 48.0,
  url DEFAULT 'https://', method DEFAULT 'GET', hostname, port, keyword, parent, maxretries DEFAULT 0, ignore_tls DEFAULT 0,
  upside_down DEFAULT 0, maxredirects DEFAULT 10, accepted_statuscodes_json DEFAULT '["200-299"]', push_token,
  dns_resolve_type DEFAULT 'A', dns_resolve_server DEFAULT '127.0.0.1', auth_method, basic_auth_user, basic_auth_pass,
  json_path, expected_value, conditions DEFAULT '[]');
INSERT INTO monitor (name, type) VALUES ('My shop', 'group');
INSERT INTO monitor (name, type, url, keyword, parent, maxretries, ignore_tls, auth_method, basic_auth_user, basic_auth_pass)
  VALUES ('web', 'keyword', 'https://127.0.0.1:1', 'Welcome', 1, 3, 1, 'basic', 'u', 'hunter');
INSERT INTO monitor (name, type, url, json_path, expected_value) VALUES ('api', 'json-query', 'http://127.0.0.1:1', '$.a.b', 'ok');
INSERT INTO monitor (name, type, hostname, port, active, upside_down) VALUES
  ('db', 'port', '::1', 1, 0, 0), ('zone', 'dns', 'example.com', 53, 1, 0), ('closed', 'ping', '127.0.0.1', NULL, 1, 1);
INSERT INTO monitor (name, type, interval, push_token) VALUES ('backup', 'push', 172800, 'hunter7890'), ('queue', 'mqtt', 60, NULL);
CREATE TABLE notification (id INTEGER PRIMARY KEY, name, active, is_default, config);
INSERT INTO notification VALUES
  (1, 'mail', 1, 1, '{"type":"smtp","smtpHost":"127.0.0.1","smtpPort":465,"smtpSecure":true,"smtpFrom":"Kuma <k@example.org>","smtpTo":"a@example.org","smtpCC":"b@example.org"}'),
  (2, 'phone', 1, 0, '{"type":"telegram","telegramBotToken":"1:hunter","telegramChatID":"-100"}');
CREATE TABLE monitor_notification (id INTEGER PRIMARY KEY, monitor_id, notification_id);
INSERT INTO monitor_notification VALUES (1, 2, 1);
CREATE TABLE tag (id INTEGER PRIMARY KEY, name);
INSERT INTO tag VALUES (4, 'env');
CREATE TABLE monitor_tag (id INTEGER PRIMARY KEY, monitor_id, tag_id, value);
INSERT INTO monitor_tag VALUES (1, 2, 4, 'prod');
CREATE TABLE setting (id INTEGER PRIMARY KEY, key, value);
INSERT INTO setting VALUES (1, 'serverTimezone', '"Europe/Berlin"');
CREATE TABLE maintenance (id INTEGER PRIMARY KEY, title, active, strategy, start_date, end_date, cron, timezone, duration);
INSERT INTO maintenance VALUES
  (1, 'weekly', 1, 'recurring-weekday', NULL, NULL, '5 2 * * 0,3', 'SAME_AS_SERVER', 1800),
  (2, 'move', 1, 'single', '2099-01-01 10:00:00', '2099-01-01 12:00:00', NULL, 'UTC', NULL);
CREATE TABLE monitor_maintenance (id INTEGER PRIMARY KEY, monitor_id, maintenance_id);
INSERT INTO monitor_maintenance VALUES (1, 1, 1), (2, 3, 2);
