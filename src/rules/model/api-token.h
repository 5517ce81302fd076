/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A token of the HTTP API. The cluster state has only the hash of its secret.
 *
 * Its tags say which checks it may see, silence and wait for. It may change only the checks and windows of
 * its owner. Several tokens can have one owner, so that one replaces another without a gap. */

#include "model/check.h"

#define API_TOKEN_PREFIX "quptime_api_"
#define API_TOKEN_SECRET_BYTES 32 /* they follow the prefix, in hex */
#define API_TOKEN_ANY_TARGET "any"

/* Whether the default alerts apply to the checks of a token. */
typedef enum DefaultAlerts {
        DEFAULT_ALERTS_UNSET, /* only to a check that shares no tag with an enabled alert */
        DEFAULT_ALERTS_ON,
        DEFAULT_ALERTS_OFF,
} DefaultAlerts;
DECLARE_STRTAB(default_alerts, DefaultAlerts);

typedef struct ApiToken {
        char *id; /* api_token_id_of() its secret */
        char *name;
        char *owner;
        char **allow; /* its rights: the last words of polkit's actions */
        char **tags;
        bool all;       /* it sees every check, and has no tags */
        char **targets; /* what its checks may probe: "HOST", "*.DOMAIN" or API_TOKEN_ANY_TARGET */
        DefaultAlerts default_alerts;
        usec_t created; /* the cluster's time */
        usec_t expires; /* 0: never */
} ApiToken;
DECLARE_OBJECT(ApiToken, api_token);

/* Both end with NULL. */
extern const char *const api_token_rights[];
extern const char *const api_token_kinds[]; /* the types of its checks */

char *api_token_id_of(const char *secret); /* its SHA-256 in hex; the caller frees it */
bool api_token_has_ended(const ApiToken *token, usec_t now);
bool api_token_allows(const ApiToken *token, const char *action); /* action: BUS_ACTION_… */
/* Whether the token may select by this entry. One for "shop" may use "shop+staging", but not the reverse. */
bool api_token_covers(const ApiToken *token, const char *entry);
/* The tags that the token may give to this check, or to any if check is NULL. The parts of "shop+staging"
 * come only together. */
char **api_token_check_tags(const ApiToken *token, const Check *check);
bool api_token_sees(const ApiToken *token, const Check *check); /* A caller without a token sees all. */
bool api_token_owns(const ApiToken *token, const char *owner);  /* owner: of a check or window, or NULL */
/* A window or an acknowledgement of a token keeps the token's tags as its scope, also after the token is
 * removed. It never holds back a check outside that scope, not even one that depends on a check within. An
 * empty scope, as of a user, includes all checks. */
bool scope_includes(char *const *scope, const Check *check);
bool api_token_may_probe_any(const ApiToken *token);
bool api_token_may_probe(const ApiToken *token, const char *host); /* host may be NULL */

/* The argument of AddToken(). */
typedef struct TokenRequest {
        char *name;
        char *owner; /* empty: its name */
        char **allow;
        char **tags;
        bool all;
        char **targets;
        usec_t duration; /* 0: it never ends */
        DefaultAlerts default_alerts;
} TokenRequest;
DECLARE_OBJECT(TokenRequest, token_request);

/* The body of the change that adds a token. */
typedef struct TokenGrant {
        char *id;
        TokenRequest *request;
        char *beat_key; /* for the certificates of the API, in case the cluster has no key yet */
} TokenGrant;
DECLARE_OBJECT(TokenGrant, token_grant);

/* A token as clients see it, without its ID. */
typedef struct TokenInfo {
        ApiToken token; /* must be first */
        bool ended;
        char **alerts;   /* the names of those that its checks can notify */
        char **pages;    /* the names of those that select one of its tags */
        uint64_t checks; /* how many its owner has */
        uint64_t windows;
} TokenInfo;
DECLARE_OBJECT(TokenInfo, token_info);

/* Which rows a list has. */
typedef struct TokenFilter {
        char **tags;    /* one of these; none: all that the token may read */
        uint64_t limit; /* 0: API_ROWS_MAX */
        char *after;    /* the "next" of the page before */
} TokenFilter;
DECLARE_OBJECT(TokenFilter, token_filter);

/* What a token reads of a CheckInfo, and of a MaintenanceInfo besides its settings. Both end with NULL. */
extern const char *const token_status_fields[];
extern const char *const token_window_fields[];

typedef enum TokenOutcome {
        TOKEN_DONE,
        TOKEN_CREATED,
        TOKEN_REMOVED, /* or it was absent */
        TOKEN_BAD,     /* the token is wrong, has ended, or was removed */
        TOKEN_FORBIDDEN,
        TOKEN_NOT_FOUND,
        TOKEN_CONFLICT,
        TOKEN_TOO_LARGE,
        TOKEN_INVALID,
        TOKEN_TOO_MANY,
        TOKEN_NO_QUORUM, /* or the call came after its deadline. Nothing was changed. */
        TOKEN_UNKNOWN_OUTCOME,
        TOKEN_NOT_UP,
        TOKEN_UNAVAILABLE, /* the node lags, or the nodes cannot judge the checks of a wait */
        _TOKEN_OUTCOME_MAX,

        TOKEN_FIRST_TEMPORARY = TOKEN_TOO_MANY /* a repeat may help */
} TokenOutcome;
DECLARE_STRTAB(token_outcome, TokenOutcome);

/* The result of CallWithToken(). A refusal is a reply too, because a D-Bus error has only a name and a
 * text. */
typedef struct TokenReply {
        TokenOutcome outcome;
        char *body;           /* JSON, or empty */
        char *field;          /* of the request's body, if the refusal is about one */
        char *detail;         /* of a refusal; it names no command */
        uint64_t retry_after; /* seconds; 0: repeating the call will not help */
} TokenReply;
DECLARE_OBJECT(TokenReply, token_reply);
