/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/secrets.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/url-login.h"
#include "base/url-mask.h"
#include "config/settings.h"
#include "model/check.h"
#include "model/command-login.h"
#include "model/credential.h"
#include "model/document-list.h"
#include "model/kinds.h"
#include "model/proxy.h"

bool secret_is_mark(const char *value) {
        return value && strcmp(value, SECRET_KEPT) == 0;
}

static void set_text(char **where, char *text_consumed) {
        g_free(*where);
        *where = text_consumed;
}

void secret_mask_without_keys(const ObjectType *type, void *object) {
        assert(type);
        assert(object);

        if (type == &setting_type && ((Setting *) object)->is_public)
                return;
        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];
                char **text = FIELD_AT(char *, field, object);

                if (field->type == FIELD_STRING && field->flags & FIELD_SECRET &&
                                !object_field_is_empty(field, object) && !credential_of(*text))
                        set_text(text, g_strdup(SECRET_KEPT));
                else if (field->flags & FIELD_PROXY)
                        set_text(text, proxy_masked(*text));
                else if (field->type == FIELD_LIST && !object_field_is_empty(field, object))
                        for (unsigned j = 0; j < (*FIELD_AT(GPtrArray *, field, object))->len; j++)
                                secret_mask_without_keys(field->object,
                                                g_ptr_array_index(*FIELD_AT(GPtrArray *, field, object), j));
        }
        if (type == &check_type && ((Check *) object)->target)
                set_text(&((Check *) object)->target, check_target_without_login(object));
        if (type == &alert_type && ((Alert *) object)->command)
                set_text(&((Alert *) object)->command, command_masked(((Alert *) object)->command));
}

static void mask_keys(const ObjectType *type, void *object) {
        if (type == &check_type && ((Check *) object)->target)
                set_text(&((Check *) object)->target, check_target_masked(object));
        if (type == &alert_type && ((Alert *) object)->command)
                set_text(&((Alert *) object)->command, command_shown(((Alert *) object)->command));
        if (type != &document_type)
                return;
        FOREACH (Check, check, ((Document *) object)->checks)
                mask_keys(&check_type, check);
        FOREACH (Alert, alert, ((Document *) object)->alerts)
                mask_keys(&alert_type, alert);
}

void secret_mask(const ObjectType *type, void *object) {
        secret_mask_without_keys(type, object);
        mask_keys(type, object);
}

const Field *secret_masked_key(const ObjectType *type, const void *object) {
        if (type == &alert_type && text_has_masked_key(((const Alert *) object)->command ?: ""))
                return object_field(type, "command");
        if (type != &check_type)
                return NULL;

        const Check *check = object;
        const bool is_masked = check->type == CHECK_EXEC ? text_has_masked_key(check->target ?: "")
                                                         : url_has_masked_key(check->target ?: "");

        return is_masked ? object_field(type, "target") : NULL;
}

/* ---- targets ---- */

/* A URL's user information: "https://[user:password]@host"; false when there is none. */
static bool user_information(const char *target, size_t *ret_begin, size_t *ret_length) {
        const UrlParts url = url_split(target ?: "", LOGIN_LIKELY);

        if (!url.has_scheme || !url.login_end)
                return false;

        *ret_begin = (size_t) (url.authority - target);
        *ret_length = (size_t) (url.login_end - url.authority);
        return true;
}

/* Everything that decides which server receives the secrets of a check. */
static char *destination_of(const Check *check) {
        const char *server_name = check_kind_has(check->type, KIND_HEADERS | KIND_SERVER_NAME)
                                          ? check->server_name
                                          : check->http_server_name;
        g_autofree char *target = check_target_without_login(check);
        GString *s = g_string_new_len(target, url_split(target, LOGIN_STRICT).path - target);

        for (char **header = check->headers; header && *header; header++)
                if (g_ascii_strncasecmp(*header, "host:", strlen("host:")) == 0)
                        g_string_append_printf(s, "\n%s", *header);
        for (char **resolver = check->resolvers; resolver && *resolver; resolver++)
                g_string_append_printf(s, "\n%s", *resolver);
        g_string_append_printf(s, "\n\n%s\n%s", server_name ?: "", check->ca ?: "");
        return g_string_free(s, /* free_segment= */ FALSE);
}

/* "https://other:443#x@host" is shown like a login at host, but the probe connects to other. */
static bool hides_another_host(const Check *base, const Check *edited) {
        const char *before = base->target ?: "", *after = edited->target ?: "";
        size_t begin, length;

        if (!url_hides_host(before) && !url_hides_host(after))
                return false;
        if (user_information(after, &begin, &length) && length == strlen("***") &&
                        g_str_has_prefix(after + begin, "***"))
                return false; /* it gets the login of the base, and with it the same host */
        return !g_str_equal(before, after);
}

/* Otherwise a user who may edit a check could have its secrets sent to a server of their own. */
static bool check_is_redirected(const Check *base, const Check *edited) {
        g_autofree char *before = destination_of(base), *after = destination_of(edited);

        return strcmp(before, after) != 0 || hides_another_host(base, edited) ||
               (edited->insecure && !base->insecure) || edited->tls != base->tls ||
               proxy_differs(base->proxy, edited->proxy);
}

/* The URL that exchanges this secret for a token, or "". */
static const char *login_url_of(const Field *field, const Check *check) {
        if (field->offset == offsetof(Check, oauth_secret))
                return check->oauth_url ?: "";
        return field->offset == offsetof(Check, login_data) ? check->login_url ?: "" : "";
}

/* The secret of a login goes to the login's URL. Its token goes to the target. */
static bool check_secret_is_redirected(const Field *field, const Check *base, const Check *edited) {
        return check_is_redirected(base, edited) ||
               !g_str_equal(login_url_of(field, base), login_url_of(field, edited));
}

const Field *secret_redirected_by_merge(const Check *current, const Check *edited, const Check *merged) {
        size_t begin, length;

        if (!check_has_secret(merged, /* or_credential= */ false))
                return NULL;
        for (const Field *field = check_type.fields; field < check_type.fields + check_type.n_fields;
                        field++) {
                bool is_secret = field->flags & FIELD_SECRET
                                                 ? !credential_of(*FIELD_AT(char *const, field, merged))
                                                 : field->offset == offsetof(Check, target) &&
                                                                   user_information(merged->target, &begin,
                                                                                   &length);

                if (is_secret && !object_field_is_empty(field, merged) &&
                                !object_field_equal(field, merged, edited) &&
                                check_secret_is_redirected(field, current, merged))
                        return field;
        }
        return NULL;
}

void secret_assume_kept(Check *check) {
        for (char *mark = check->target; mark && (mark = strstr(mark, "://***@"));)
                memcpy(mark, "://u:p@", strlen("://u:p@"));
        for (const Field *field = check_type.fields; field < check_type.fields + check_type.n_fields;
                        field++)
                if (field->flags & FIELD_SECRET && secret_is_mark(*FIELD_AT(char *, field, check)))
                        set_text(FIELD_AT(char *, field, check),
                                        field->flags & FIELD_CREDENTIAL ? credential_mark("kept") : NULL);
}

/* Any argument may send a password or a key elsewhere, so only an unchanged command keeps them. */
static int resolve_command(char **command, const char *base) {
        g_autofree char *without_logins = NULL, *shown = NULL;

        if (!*command || g_strcmp0(*command, base) == 0)
                return 0;
        if (!strstr(*command, "://***@") && !text_has_masked_key(*command))
                return 0;
        without_logins = command_masked(base ?: "");
        shown = command_shown(base ?: "");
        if (!g_str_equal(*command, without_logins) && !g_str_equal(*command, shown))
                return -ENOKEY;
        set_text(command, g_strdup(base));
        return 0;
}

static int resolve_login(Check *check, const Check *base) {
        size_t begin, length, base_begin, base_length;

        if (!user_information(check->target, &begin, &length) || length != strlen("***") ||
                        memcmp(check->target + begin, "***", length) != 0)
                return 0;
        if (!base || !user_information(base->target, &base_begin, &base_length) ||
                        check_is_redirected(base, check))
                return -ENOKEY;
        set_text(&check->target, g_strdup_printf("%.*s%.*s%s", (int) begin, check->target, (int) base_length,
                                                 base->target + base_begin, check->target + begin + length));
        return 0;
}

static char *drop_login(const char *target) {
        const UrlParts url = url_split(target, LOGIN_STRICT);

        return g_strdup_printf("%.*s%s", (int) (url.authority - target), target, url.host);
}

/* A login may be added or removed, because the key then still goes to the same server. */
static bool key_is_redirected(const Check *base, const Check *edited) {
        g_autofree char *old_target = drop_login(base->target), *new_target = drop_login(edited->target);
        Check before = *base, after = *edited;

        before.target = old_target;
        after.target = new_target;
        return check_is_redirected(&before, &after);
}

static int resolve_keys(Check *check, const Check *base) {
        char *target;

        /* A stored target may itself contain "***". */
        if (!url_has_masked_key(check->target ?: "") ||
                        (base && g_strcmp0(check->target, base->target) == 0))
                return 0;
        if (!base || !base->target || key_is_redirected(base, check) ||
                        url_restore_keys(check->target, base->target, &target) < 0)
                return -ENOKEY;
        set_text(&check->target, target);
        return 0;
}

static int resolve_target(Check *check, const Check *base) {
        if (check->type == CHECK_EXEC)
                return resolve_command(&check->target, base ? base->target : NULL);
        return resolve_login(check, base) < 0 ? -ENOKEY : resolve_keys(check, base);
}

/* ---- mail ---- */

static bool mail_is_redirected(const Alert *base, const Alert *edited) {
        return g_ascii_strcasecmp(base->smtp_host ?: "", edited->smtp_host ?: "") != 0 ||
               alert_smtp_port(base) != alert_smtp_port(edited) ||
               (base->smtp_starttls && !edited->smtp_starttls) ||
               (alert_smtp_uses_tls(base) && !alert_smtp_uses_tls(edited)) ||
               alert_route_change(base, edited);
}

/* field: a secret of the alert. Credentials are exempt. */
static bool mail_secret_is_redirected(const Field *field, const Alert *base, const Alert *edited) {
        if (object_field_is_empty(field, base) || credential_of(*FIELD_AT(char *const, field, base)))
                return false;
        return mail_is_redirected(base, edited) ||
               !g_str_equal(base->oauth_url ?: "", edited->oauth_url ?: "");
}

const Field *secret_of_mail_redirected_by_merge(
                const Alert *current, const Alert *edited, const Alert *merged) {
        for (const Field *field = alert_type.fields; field < alert_type.fields + alert_type.n_fields;
                        field++)
                if (field->flags & FIELD_SECRET && object_field_equal(field, merged, current) &&
                                !object_field_equal(field, edited, current) &&
                                mail_secret_is_redirected(field, current, merged))
                        return field;
        return NULL;
}

void secret_assume_kept_in_alert(Alert *alert) {
        for (const Field *field = alert_type.fields; field < alert_type.fields + alert_type.n_fields;
                        field++)
                if (field->flags & FIELD_SECRET && secret_is_mark(*FIELD_AT(char *, field, alert)))
                        set_text(FIELD_AT(char *, field, alert), g_strdup("kept"));
}

/* ---- all ---- */

static int resolve_proxy(char **url, const char *base) {
        if (!proxy_is_masked(*url))
                return 0;
        if (!base || !strchr(base, '@') || proxy_differs(*url, base))
                return -ENOKEY;
        set_text(url, g_strdup(base));
        return 0;
}

static int resolve_field(const ObjectType *type, const Field *field, void *object, const void *base) {
        char **text = FIELD_AT(char *, field, object);

        if (field->flags & FIELD_PROXY)
                return resolve_proxy(text, base ? *FIELD_AT(char *const, field, base) : NULL);
        if (field->type != FIELD_STRING || !(field->flags & FIELD_SECRET) || !secret_is_mark(*text))
                return 0;
        if (!base || object_field_is_empty(field, base))
                return -ENOKEY;
        if (type == &alert_type && mail_secret_is_redirected(field, base, object))
                return -ENOKEY;
        if (type == &check_type && check_secret_is_redirected(field, base, object))
                return -ENOKEY;
        object_copy_field(field, object, base);
        return 0;
}

int secret_resolve(const ObjectType *type, void *object, const void *base, const Field **reterr_field) {
        assert(type);
        assert(object);
        assert(reterr_field);

        for (size_t i = 0; i < type->n_fields; i++)
                if (resolve_field(type, &type->fields[i], object, base) < 0) {
                        *reterr_field = &type->fields[i];
                        return -ENOKEY;
                }
        if (type == &check_type && resolve_target(object, base) < 0) {
                *reterr_field = object_field(type, "target");
                return -ENOKEY;
        }
        if (type == &alert_type && resolve_command(&((Alert *) object)->command,
                                                   base ? ((const Alert *) base)->command : NULL) < 0) {
                *reterr_field = object_field(type, "command");
                return -ENOKEY;
        }
        return 0;
}

/* The texts for files name fields, which a form calls otherwise. */
Diagnostic *secret_nothing_kept_in(const Field *field, const char *path) {
        const char *text = secret_nothing_kept(field);
        const bool is_of_alert =
                        field->flags & FIELD_SECRET && field == object_field(&alert_type, field->name);

        return diagnostic_new_worded(path, text,
                        is_of_alert || g_str_equal(field->name, "oauth_secret") ||
                                                        g_str_equal(field->name, "login_data")
                                        ? "enter it again, because a secret is kept only for the same "
                                          "server and connection settings"
                                        : text);
}

static Diagnostic *nothing_kept(const Field *field) {
        return secret_nothing_kept_in(field, field->name);
}

int document_resolve_secrets(Document *document, const Document *base, Diagnostic **reterr) {
        const Field *field;

        assert(document);
        assert(reterr);

        if (secret_resolve(&document_type, document, base, &field) < 0) {
                *reterr = nothing_kept(field);
                return -ENOKEY;
        }
        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++) {
                const DocumentList *list = &document_lists[i];
                g_autoptr(GHashTable) before = base ? document_list_index(list, base) : NULL;
                const GPtrArray *objects = document_list_get(list, document);

                for (unsigned j = 0; objects && j < objects->len; j++) {
                        void *object = g_ptr_array_index(objects, j);
                        const void *old =
                                        before ? g_hash_table_lookup(before, document_list_id(list, object))
                                               : NULL;

                        if (secret_resolve(list->type, object, old, &field) < 0)
                                *reterr = nothing_kept(field);
                        else if (list->type != &alert_type || settings_resolve(object, old, reterr) >= 0)
                                continue;
                        diagnostic_prefix(*reterr, list->name, j);
                        return -ENOKEY;
                }
        }
        return 0;
}

const char *secret_nothing_kept(const Field *field) {
        assert(field);

        if (strcmp(field->name, "smtp_password") == 0)
                return "there is no password to keep for this smtp_host, smtp_port, smtp_starttls, ca and "
                       "proxy; enter the password again";
        if (strcmp(field->name, "oauth_secret") == 0)
                return "there is no secret to keep for this oauth_url, this server and these connection "
                       "settings; enter the secret again";
        if (strcmp(field->name, "login_data") == 0)
                return "there is no secret to keep for this login_url, this server and these connection "
                       "settings; enter the secret again";
        if (field == object_field(&check_type, "token")) /* it was generated, so the user cannot enter it */
                return "there is no token to keep; omit the token, and then give the check a new one";
        if (field->flags & FIELD_PROXY)
                return "there is no user and password to keep for this proxy; enter them again";
        if (field->flags & FIELD_CREDENTIAL && field == object_field(&check_type, field->name))
                return "there is no secret to keep for this server and these connection settings; enter the "
                       "secret again";
        if (field->flags & FIELD_SECRET)
                return "there is no value to keep; enter the secret";
        return "there is no user and password to keep, or no key, for this scheme, host and port with these "
               "connection settings, or for this command; enter them again in place of ***";
}
