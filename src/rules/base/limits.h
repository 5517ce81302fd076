/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Limits for every size that a peer, file, target, server or client controls. Sizes are in bytes unless the
 * name says otherwise. A value equal to the limit is accepted. */

#include "base/usec.h"

/* cluster configuration */
#define NAME_MAX_BYTES 128      /* names of checks and alerts */
#define TARGET_MAX_BYTES 2048   /* a check's target */
#define ADVERTISE_MAX_BYTES 261 /* host (253) + ":" + port, with brackets */
#define BODY_MATCH_MAX_BYTES 4096
#define DESCRIPTION_MAX_BYTES 1024 /* of a check */
#define CHECK_PEM_MAX_BYTES 16384  /* CA certificates and client certificate of a check, each */
#define TEMPLATE_MAX_BYTES 131072
#define SECRET_FIELD_MAX_BYTES 4096   /* a password, a webhook URL */
#define BASE_URL_MAX_BYTES 256        /* private_url and beat_url */
#define CREDENTIAL_NAME_MAX_BYTES 255 /* systemd's own limit */
#define CERT_PEM_MAX_BYTES 8192
#define DETAIL_MAX_BYTES 512 /* probe detail or server reply, after escaping */
#define RECIPIENTS_MAX 64    /* of one alert */
#define REFERENCES_MAX 64    /* alert_ids and suppress_alert_ids of one check, each */
#define PEERS_MAX 64
#define CHECKS_MAX 20000
#define UNIT_NAME_MAX_BYTES 255 /* systemd.unit(5) */
#define ALERTS_MAX 1000
#define DOCUMENT_MAX_BYTES (16 * 1024 * 1024) /* cluster.yaml */
#define SMALL_FILE_MAX_BYTES (1024 * 1024)    /* node.yaml, trust.yaml, a key, a certificate */
#define SECRET_MIN_CHARS 20                   /* the token of a beat */

/* checks */
#define INTERVAL_MIN_USEC (1 * USEC_PER_SEC)
#define INTERVAL_MAX_USEC (24 * USEC_PER_HOUR)
#define INTERVAL_DEFAULT_USEC (30 * USEC_PER_SEC)
#define TIMEOUT_MIN_USEC (100 * USEC_PER_MSEC)
#define TIMEOUT_DEFAULT_USEC (10 * USEC_PER_SEC) /* the smaller of this and the interval */
#define BODY_MATCH_WINDOW_BYTES (1024 * 1024)    /* of a target's answer */
#define ERROR_PAGE_MAX_BYTES 2048                /* searched for the reason of a status 403 */
#define REASONS_MAX_BYTES 640                   /* encoded; larger ones are condensed: reasons_fit() */
#define EXCERPT_MAX_BYTES 200                   /* of an error page, for quote_body */
#define EXCERPT_PAGE_MAX_BYTES 4096             /* read for it */
#define EXCERPT_WAIT_USEC (200 * USEC_PER_MSEC) /* for those bytes, after the probe has failed */
#define REDIRECTS_MAX 10
#define BODY_ANNOUNCED_MAX_BYTES (64 * 1024)      /* read even if the check expects nothing of it */
#define BODY_RECEIVED_MAX_BYTES (4 * 1024 * 1024) /* before decompression */
#define CHARSET_SEARCH_BYTES 4096                 /* of a page, for its declaration */
#define PROXY_LOOKUP_USEC (1 * USEC_PER_SEC)      /* for the host of a redirect behind a proxy */
#define BODIES_KEPT_MAX_BYTES (64 * 1024 * 1024)  /* of all probes together */
#define REQUEST_DATA_MAX_BYTES 8192
#define REQUEST_HEADERS_MAX 16
#define OAUTH_PARAMS_MAX 16
#define GRPC_SERVICE_MAX_BYTES 255
#define GRPC_ANSWER_MAX_BYTES 65536 /* the message; a usual one has 2 bytes */
#define JSON_EXPECTATIONS_MAX 16
#define CONDITIONS_MAX 16
#define REGEX_MAX_BYTES 512
#define REGEX_HEAP_MAX_BYTES (4 * 1024 * 1024)
#define REGEX_MAX_USEC (50 * USEC_PER_MSEC) /* of CPU time, for one search */
#define TCP_REPLY_MAX_BYTES 16384
#define UDP_PACKETS 3        /* of one probe, spread over its timeout; or one for each address */
#define UDP_REPLIES_MAX 64   /* without the expected text; then the probe fails at once */
#define ECHO_LOSS_PACKETS 10 /* of an ICMP probe that measures loss */
#define RDAP_SERVER_MAX_BYTES 256
#define RDAP_DOCUMENT_MAX_BYTES (512 * 1024)
#define RDAP_SUFFIXES_MAX 16384                 /* of a bootstrap file */
#define QUOTE_MAX_BYTES 80                      /* of a target's answer, in a detail */
#define RESOLVERS_MAX 4                         /* of a check, and of the cluster */
#define RESOLVER_LISTS_KEPT 64                  /* beyond this, idle ones are freed */
#define DNS_RECORDS_MAX 256                     /* of one reply */
#define DNS_ANSWERS_MAX 16                      /* that a check expects */
#define DNS_ANSWER_MAX_BYTES 4096               /* one of these */
#define DNS_ANSWERS_MAX_BYTES 8192              /* all of these */
#define ANSWER_HEAD_MAX_BYTES (300 * 1024)      /* status line and headers of a target's answer */
#define ADDRESSES_MAX 16                        /* of one name; the rest is not tried */
#define RESOLVER_TRY_USEC (500 * USEC_PER_MSEC) /* the first wait for one resolver; doubled in each round */
#define RESOLVER_ROUNDS 4
#define DIAL_ATTEMPT_MIN_USEC (250 * USEC_PER_MSEC) /* until the next address is tried too */
#define PROBE_LATE_MAX_USEC (1 * USEC_PER_SEC)      /* a later start turns a failure into an abstention */
#define LOOP_STALL_USEC (500 * USEC_PER_MSEC)       /* a longer loop iteration does the same */
/* Probes in flight, by cost: 1 for ICMP and TCP, 2 for HTTP, 8 for HTTPS. Those that began within the last
 * half second show how busy this node and its targets are. Older ones wait for silent targets and cost only
 * memory. An outage may silence all targets, so 1,000 HTTPS probes a second must still be able to begin. */
#define PROBE_YOUNG_USEC (500 * USEC_PER_MSEC)
#define PROBES_YOUNG_COST_MAX 4096
#define PROBES_COST_MAX 65536
#define LOOP_DISPATCH_USEC (10 * USEC_PER_MSEC) /* for one kind of event, before other kinds run */
#define ECHO_PACKETS 3                          /* of one ICMP probe, spread over its time-out */

/* TLS */
#define CHAIN_CERTIFICATES_MAX 16     /* that a server sends; the rest is ignored */
#define CHAIN_OPENSSL_MAX_BYTES 32768 /* of all of them: OpenSSL decodes each before any can be ignored */
#define CHAIN_PATHS_MAX 8             /* through them to a trusted certificate, that are verified */
#define CHAIN_STEPS_MAX 64            /* of the search for these paths */
#define KEY_PURPOSES_MAX 16           /* of a certificate */
#define POWER_COST_MAX 0x1p36         /* bits of the modulus, squared, times bits of the exponent: 30 ms */

/* syntax */
#define DEPTH_MAX_JSON 32
#define DEPTH_MAX_YAML 16
/* scalars, lists and mappings of one file: more than quptime itself can write into DOCUMENT_MAX_BYTES */
#define YAML_NODES_MAX 2000000

/* the peer port */
#define FRAME_MAX_TRUSTED (64 * 1024 * 1024) /* one message of a member */
#define FRAME_MAX_UNTRUSTED 4096             /* one message before the join proof */
#define FRAME_PIECE 65536                    /* urgent messages can overtake between pieces */
#define HANDSHAKE_MAX_BYTES 16384
#define ERROR_MAX_BYTES 8192 /* error message of a failed call */
#define UNTRUSTED_DEADLINE_USEC (10 * USEC_PER_SEC)
#define UNTRUSTED_MAX 32 /* unauthenticated connections in total */
#define UNTRUSTED_MAX_PER_ADDRESS 8
#define UNTRUSTED_HANDSHAKES_PER_SEC 10
#define PEER_HANDSHAKES_PER_SEC 100              /* for addresses of peers, all together */
#define UNTRUSTED_CALLS_MAX 2                    /* of one connection before the join proof, and after it */
#define UNTRUSTED_ENTRIES_MAX 20                 /* journal entries: burst, and per minute */
#define UNTRUSTED_QUEUE_MAX_BYTES 16384          /* answers that wait until the other side reads */
#define SEND_QUEUE_MAX_BYTES (128 * 1024 * 1024) /* the same for a member */
#define CALLS_PENDING_MAX 256                    /* per connection */
#define JOIN_FAILURES_MAX 30                     /* burst of wrong proofs; one more every 6 s */
#define JOIN_FAILURES_PER_ADDRESS 5              /* the same per address; one more every minute */
#define JOIN_FAILURE_USEC USEC_PER_MINUTE
#define JOIN_ADDRESSES_MAX 64                   /* whose failures are remembered */
#define JOIN_SESSION_USEC (5 * USEC_PER_MINUTE) /* from the proof to the end of joining */

/* consensus */
#define CHANGES_REMEMBERED 256     /* ids of changes with their answers */
#define CHANGES_QUEUED_MAX 1024    /* on the leader, waiting for the batch; of a node, for an answer */
#define CHANGES_BATCHED_MAX 128    /* planned into one proposal */
#define CHANGES_OF_PEER_MAX 128    /* on the leader, waiting for the batch, of one other node */
#define CHANGE_OPS_MAX 20000       /* records of one change */
#define TRANSITION_OPS_MAX 2048    /* records past which further transitions wait for the next change */
#define CHANGE_AFFECTED_MAX 256    /* names in an answer; further ones are left out */
#define CHANGE_TEXT_MAX_BYTES 4096 /* error message of a rejected change */
#define RECORDS_MAX 1000000        /* in the cluster state */
#define RECORD_BODY_MAX_BYTES (1024 * 1024)     /* one record as JSON */
#define NOTICES_OWED_MAX 16                     /* per check and alert: see delivery/backlog.h */
#define DIAGNOSIS_USEC (3 * USEC_PER_SEC)       /* until peers and resolvers have answered */
#define SURVEY_USEC (7 * USEC_PER_SEC)          /* until they have tried the servers of alerts, too */
#define REACH_USEC (5 * USEC_PER_SEC)           /* for a mail server or webhook to accept a connection */
#define REACH_ALERTS_MAX 32                     /* alerts whose servers are tested */
#define REACH_KEPT_USEC (5 * USEC_PER_SEC)      /* until these servers are tested again */
#define DOCUMENTS_AT_ONCE 4                     /* validated concurrently for D-Bus clients */
#define DOCUMENT_READERS_MAX 32                 /* callers who wait for the text at a time */
#define DOCUMENTS_KEPT 64                       /* texts of cluster.yaml that an edit may start from */
#define DOCUMENTS_KEPT_BYTES (64 * 1024 * 1024) /* of those texts, compressed */
#define ELECTION_MIN_USEC (300 * USEC_PER_MSEC)
#define ELECTION_MAX_USEC (10 * USEC_PER_SEC)
#define ELECTION_DEFAULT_USEC (1 * USEC_PER_SEC)

/* AHEAD: a peer's numbers that are further ahead are ignored. LEAP: larger jumps are accepted only once per
 * election timeout. */
#define TERM_AHEAD_MAX (UINT64_C(1) << 28) /* an election a second for eight years */
#define SEQ_AHEAD_MAX (UINT64_C(1) << 32)  /* a hundred changes a second for a year */
#define TERM_LEAP_MAX 1024
#define SEQ_LEAP_MAX (UINT64_C(1) << 20)

/* maintenance and acknowledgements */
#define WINDOWS_MAX 128
#define WINDOW_GAP_USEC (15 * USEC_PER_MINUTE) /* between the occurrences of a recurring window */
#define HOLD_MAX_USEC (365 * USEC_PER_DAY)     /* of a window or an acknowledgement */

/* status pages */
#define PAGES_MAX 256
#define PAGES_MAX_2_0 16    /* a node at LEVEL_MIN cannot read more */
#define PAGE_BADGES_MAX 150 /* kept addresses */
#define PAGE_CHECKS_MAX 200 /* that one page shows, and that one note names */
#define PAGE_GROUPS_MAX 64
#define PAGE_LINKS_MAX 8
#define PAGE_LINK_MAX_BYTES 1024 /* its URL */
#define PAGE_AFTER_MAX_HOURS 24
#define PAGE_TITLE_MAX_BYTES 256   /* also of a note */
#define PAGE_ASSET_MAX_BYTES 32768 /* the logo and the style sheet, each */
#define PAGE_WORDS_MAX_BYTES 20480
/* the logos, style sheets and words of all pages together */
#define PAGES_ASSETS_MAX_BYTES (16 * (2 * PAGE_ASSET_MAX_BYTES + PAGE_WORDS_MAX_BYTES))
#define NOTE_MAX_BYTES 2048 /* also the public text of a window */

/* alerts */
#define NOTICE_ITEMS_MAX 1024 /* of one message; the rest follows in the next one */
#define REMINDERS_MAX 16
#define AFTER_MAX_USEC (24 * USEC_PER_HOUR)    /* that DOWN waits, for a check or an alert */
#define HOURS_FOR_MAX_USEC (31 * USEC_PER_DAY) /* one period of an alert's hours */
#define GIVE_UP_USEC (72 * USEC_PER_HOUR)
#define DISCORD_MENTIONS_MAX 100 /* users, and roles, that one message may ping */
#define DISCORD_ID_MAX_CHARS 20
#define RELAY_ANSWER_MAX_BYTES 65536                    /* reply of a mail server or webhook */
#define DELIVERIES_PER_ALERT 4                          /* attempts in flight */
#define DELIVERIES_AT_ONCE 32                           /* attempts in flight, of all alerts together */
#define DELIVERY_REQUESTS_MAX 256                       /* attempts that this node makes for one master */
#define DELIVERY_REQUEST_MAX_USEC (2 * USEC_PER_MINUTE) /* even if the master allows more */
#define NOTICES_FAILED_KEPT 16                          /* failed or expired, kept per alert for display */
#define DELIVERY_REPORTS_MAX 4096                       /* deliveries that a node remembers */
#define TEST_ALERTS_AT_ONCE 8                           /* of one `check test` */
#define TESTS_PER_NODE 8                                /* test messages under way that one node asked for */
#define TESTS_AT_ONCE 32                                /* and all nodes together */
#define TEST_TEXT_MAX_BYTES 65536                       /* the replies for all recipients */
#define EXPLAINED_DELIVERIES_MAX 256                    /* of one check, in one answer; the newest */
#define EXPLAINED_ROUNDS_MAX 64
#define EXPLAIN_AT_ONCE 16                       /* further requests get local data only */
#define EXPLAIN_ASK_USEC (3 * USEC_PER_SEC)      /* for the other nodes to reply */
#define RETRY_AFTER_MAX_USEC (1 * USEC_PER_HOUR) /* the longest delay that a server may request */
#define LOGIN_REFUSED_USEC (5 * USEC_PER_MINUTE) /* then another mail to that address may log in */
#define WEBHOOK_DEADLINE_USEC (15 * USEC_PER_SEC)
/* Then another node tries. Three repeats of a SYN (1 s, 3 s, 7 s) fit. */
#define SERVER_CONNECT_USEC (8 * USEC_PER_SEC)
#define MAIL_DEADLINE_USEC (60 * USEC_PER_SEC) /* for a free connection, and again until the final dot */
#define MAIL_REPLY_USEC (10 * USEC_PER_MINUTE) /* after the final dot: RFC 5321 section 4.5.3.2.6 */
#define MAIL_TEST_USEC (75 * USEC_PER_SEC)     /* of a whole test mail, because a user waits for it */
#define MAIL_STARTTLS_USEC (15 * USEC_PER_SEC) /* for STARTTLS, if the alert does not require it */
#define MAIL_CLOSE_USEC (1 * USEC_PER_SEC)     /* for the server to close a connection after QUIT */
#define MAIL_CONNECTIONS_MAX 3                 /* to one server; Microsoft 365 accepts no more */
#define MAIL_MECHANISMS_MAX_BYTES 128          /* of a server's list, as an error quotes it */
#define OAUTH_TOKEN_MAX_BYTES 16384            /* libcurl sends no line of more than 64 KiB */

/* presets */
#define PRESETS_MAX 64 /* besides the built-in ones */
#define PRESET_MAX_BYTES 16384
#define PRESET_NAME_MAX_BYTES 32 /* also of a field */
#define PRESET_FIELDS_MAX 16
#define PRESET_ESCAPES_MAX 32
#define PRESET_ESCAPE_MAX_BYTES 16 /* a text, and its replacement */
#define PRESET_RESULTS_MAX 32
#define OPENING_SEVERITY_MAX_BYTES 64
#define PRESET_PATTERN_STEPS_MAX 10000
#define PRESET_STEPS_MAX 60000 /* of all templates of one request */
#define PRESET_RECIPIENT_MAX_BYTES 256

/* a run of an alert's template; past a limit the field falls back to the default text */
#define TEMPLATE_OUTPUT_MAX_BYTES 131072 /* Slack takes 35,000 characters, of up to three bytes */
#define TEMPLATE_TOKENS_MAX 10000        /* words and signs, when parsed */
#define TEMPLATE_DEPTH_MAX 1000          /* of lists and parentheses within each other, when parsed */
#define TEMPLATE_RUN_DEPTH_MAX 2000      /* the same, and calls of templates, when run */
#define TEMPLATE_STEPS_MAX 20000         /* about 0.2 us each at most; template/run.h has the prices */
#define TEMPLATE_SAMPLE_STEPS_MAX 5000   /* with the sample when it is saved: real values may be longer */
#define TEMPLATE_VALUE_MAX_BYTES (2 * 1024 * 1024) /* of all values that live at one time */

/* the HTTP API and its tokens */
#define API_BODY_MAX_BYTES (64 * 1024)
#define API_CALLS_MAX 32 /* of one quptime-http, that wait for the daemon */
#define API_CONNECTIONS_MAX 96
#define API_DEADLINE_USEC (10 * USEC_PER_SEC) /* from a request until its change is passed to the master */
#define API_REFRESH_USEC (5 * USEC_PER_SEC)   /* of that time, to prove that this node does not lag */
#define API_ROWS_MAX 100                      /* of one page of a list */
#define API_WAIT_USEC (50 * USEC_PER_SEC)     /* the default, below the minute that a proxy waits */
#define API_WAIT_MAX_USEC (10 * USEC_PER_MINUTE)
#define WAITS_MAX 32                          /* on a node; each may hold one of the BUS_CONNECTIONS_MAX */
#define WAIT_TROUBLE_USEC (15 * USEC_PER_SEC) /* of the nodes themselves, until a wait gives up */
/* What all tokens together leave to people: */
#define WAITS_RESERVED 8
#define WINDOWS_RESERVED 32
#define CHECKS_RESERVED 1000
#define DOCUMENT_RESERVED_BYTES (2 * 1024 * 1024)
#define TOKENS_MAX 256
#define TOKEN_TARGETS_MAX 64
#define TOKEN_CHANGES_BURST 100 /* on each node, like the next four */
#define TOKEN_CHANGES_PER_SEC 1
#define TOKEN_READS_BURST 100
#define TOKEN_READS_PER_SEC 10
#define TOKEN_WAITS_MAX 4
#define TOKEN_INTERVAL_MIN_USEC (10 * USEC_PER_SEC) /* of its checks */
#define TOKEN_WINDOW_MAX_USEC (24 * USEC_PER_HOUR)  /* also of its acknowledgements */
#define TOKEN_WARNING_USEC (14 * USEC_PER_DAY)      /* before its end */
#define OWNER_CHECKS_MAX 100                        /* up to which a token adds one */
#define OWNER_WINDOWS_MAX 16

/* the bus */
#define BUS_QUEUE_MAX 4096             /* messages waiting for one connection */
#define BUS_LIST_MAX 1000              /* rows of one ListChecks call */
#define BUS_CONNECTIONS_MAX 64         /* on the private socket, at a time */
#define BUS_CALLS_MAX 256              /* calls of one connection, or user, that wait for their answer */
#define BUS_CALLS_PER_CALLER 64        /* likewise, and questions, of one unique name on a shared bus */
#define BUS_BIG_CALLS_MAX 8            /* unread messages past which a call with a long answer is refused */
#define POLKIT_QUESTIONS_PER_USER 8    /* unanswered ones about one user; bus daemons allow 128 in all */
#define POLKIT_SMALL_BYTES (64 * 1024) /* a call up to which only the number counts */
#define POLKIT_BYTES_PER_USER (20 * 1024 * 1024) /* larger ones that wait for polkit: one document */
#define POLKIT_BYTES_MAX (64 * 1024 * 1024)      /* and of all users together */
#define LOOKED_UP_BYTES_MAX (64 * 1024 * 1024)   /* the same, while the caller is being looked up */
#define MESSAGE_PARTS_MAX 4096                   /* texts, numbers, containers of a call that waits */
#define POLKIT_ANSWER_USEC (30 * USEC_PER_SEC)   /* without user interaction */
#define POLKIT_PERSON_USEC (5 * USEC_PER_MINUTE) /* with user interaction */
#define AUDIT_REFUSALS_MAX 20                    /* entries of a user's minute; the rest is counted */
#define AUDIT_REFUSED_USERS_MAX 16               /* users that are counted individually */
#define BUS_QUEUE_LOW 512 /* unread messages up to which signals are handed to a connection */
#define BUS_STALL_USEC (1 * USEC_PER_SEC) /* how long a client over its limit may read nothing */
