/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Rules for a status page. */

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "base/url-login.h"
#include "base/zone.h"
#include "config/host.h"
#include "config/validate.h"
#include "model/page-words.h"

static int refuse(Diagnostic **reterr, const char *field, char *text_consumed) {
        if (reterr)
                *reterr = diagnostic_new(0, 0, field, text_consumed);
        else
                g_free(text_consumed);
        return -EINVAL;
}

static int in_list(int r, Diagnostic **reterr, const char *list, unsigned index) {
        if (r < 0 && reterr)
                diagnostic_prefix(*reterr, list, index);
        return r;
}

static int validate_page_name(const char *name, Diagnostic **reterr) {
        /* the other first words of quptime-http's paths */
        static const char *const reserved[] = { "beat", "metrics", "probe", NULL };

        if (!text_is_set(name))
                return refuse(reterr, "name", g_strdup("missing; enter a name"));
        if (!g_ascii_isalnum(*name) || name[strspn(name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_")])
                return refuse(reterr, "name",
                                g_strdup("is a part of the page's address; use only ASCII letters, digits, "
                                         "\"-\" and \"_\", and put other text into the title"));
        if (g_strv_contains(reserved, name))
                return refuse(reterr, "name",
                                g_strdup_printf("quptime-http uses the path /%s; choose another name",
                                                name));
        return 0;
}

static int validate_url(const char *url, Diagnostic **reterr) {
        const char *problem = "must not have a query, a fragment or a login";
        g_autofree char *host = NULL;
        bool tls;

        if (!text_is_set(url) || (text_split_url(url, &tls, &host, &problem) >= 0 && !strpbrk(url, "?#@")))
                return 0;
        return refuse(reterr, "url", g_strdup_printf("the URL %s", problem));
}

static bool is_image(const char *url) {
        static const char *const types[] = { "png", "jpeg", "gif", "webp", "svg+xml" };

        for (size_t i = 0; i < G_N_ELEMENTS(types); i++) {
                g_autofree char *prefix = g_strdup_printf("data:image/%s;base64,", types[i]);

                if (g_str_has_prefix(url, prefix)) {
                        const char *data = url + strlen(prefix);

                        return *data && !data[strspn(data, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "+/=")];
                }
        }
        return false;
}

static int validate_look(const Page *page, Diagnostic **reterr) {
        g_autoptr(GTimeZone) zone = zone_from_name(text_is_set(page->time_zone) ? page->time_zone : "UTC");

        if (!zone)
                return validate_refuse(reterr, time_zone_refusal());
        if (text_is_set(page->logo) && !is_image(page->logo))
                return refuse(reterr, "logo",
                                g_strdup("not a PNG, JPEG, GIF, WebP or SVG image; use a URL that begins "
                                         "like \"data:image/png;base64,\""));
        if (strchr(page->css ?: "", '<'))
                return refuse(reterr, "css", g_strdup("contains \"<\"; write it as \"\\3c \""));
        return 0;
}

/* Like "de" or "pt-BR" (RFC 5646). */
static bool is_language_tag(const char *tag) {
        const size_t n_letters = strspn(tag, G_CSET_a_2_z G_CSET_A_2_Z);

        return n_letters >= 2 && n_letters <= 3 && n_letters == strcspn(tag, "-") &&
               !tag[strspn(tag, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-")];
}

static int validate_language(const Page *page, Diagnostic **reterr) {
        g_autofree char *tags = page_language_tags();
        char *mistake = text_is_set(page->words) ? page_words_mistake(page->words) : NULL;

        if (mistake)
                return refuse(reterr, "words", mistake);
        if (!text_is_set(page->language))
                return 0;
        if (!is_language_tag(page->language))
                return refuse(reterr, "language",
                                g_strdup("not a language tag; use one such as de or pt-BR"));
        if (!page_language_find(page->language) && !text_is_set(page->words))
                return refuse(reterr, "language",
                                g_strdup_printf("%s is not built in; use one of %s, or give the page its "
                                                "own phrases",
                                                page->language, tags));
        return 0;
}

static int validate_group(const Page *page, unsigned index, Diagnostic **reterr) {
        const PageGroup *group = page->groups->pdata[index];
        char *text;
        int r;

        if (name_validate(group->name, &text) < 0)
                return refuse(reterr, "name", text);
        for (unsigned i = 0; i < index; i++)
                if (g_str_equal(((const PageGroup *) page->groups->pdata[i])->name, group->name))
                        return refuse(reterr, "name",
                                        g_strdup_printf("\"%s\" is already in use; choose another name",
                                                        group->name));
        r = validate_texts(&page_group_type, group, reterr);
        return r < 0 ? r : validate_tags(group->tags, reterr);
}

static int validate_label(const Page *page, unsigned index, Diagnostic **reterr) {
        const PageLabel *label = page->labels->pdata[index];
        char *text;

        if (name_validate(label->check, &text) < 0)
                return refuse(reterr, "check", text);
        if (name_validate(label->label, &text) < 0)
                return refuse(reterr, "label", text);
        return 0;
}

static int validate_degrader(const Page *page, unsigned index, Diagnostic **reterr) {
        const PageDegrader *degrader = page->degraded_by->pdata[index];
        char *text;

        if (name_validate(degrader->check, &text) < 0)
                return refuse(reterr, "check", text);
        if (name_validate(degrader->by, &text) < 0)
                return refuse(reterr, "by", text);
        if (g_str_equal(degrader->check, degrader->by))
                return refuse(reterr, "by", g_strdup("a check cannot degrade itself; name a second check"));
        for (unsigned i = 0; i < index; i++)
                if (g_str_equal(((const PageDegrader *) page->degraded_by->pdata[i])->check,
                                    degrader->check))
                        return refuse(reterr, "check",
                                        g_strdup_printf("\"%s\" can have only one second check",
                                                        degrader->check));
        return 0;
}

/* NULL: there is none. */
static const char *link_problem(const char *url) {
        const size_t scheme = page_link_scheme(url);
        const char *problem = NULL;

        if (scheme == 0)
                return "does not begin with http://, https:// or mailto:";
        if (url[scheme - 1] == ':')
                return strchr(url, '@') && !strchr(url, ' ') ? NULL : "must be like mailto:help@example.org";
        if (text_split_url(url, /* ret_tls= */ NULL, /* ret_host= */ NULL, &problem) < 0)
                return problem;
        return url_split(url, LOGIN_STRICT).login_end ? "must not have a login, because it is public" : NULL;
}

static int validate_link(const Page *page, unsigned index, Diagnostic **reterr) {
        const PageLink *link = page->links->pdata[index];
        const char *problem = link_problem(link->url);
        char *text;

        if (name_validate(link->text, &text) < 0)
                return refuse(reterr, "text", text);
        for (unsigned i = 0; i < index; i++)
                if (g_str_equal(((const PageLink *) page->links->pdata[i])->text, link->text))
                        return refuse(reterr, "text",
                                        g_strdup_printf("\"%s\" is already in use; choose another text",
                                                        link->text));
        if (problem)
                return refuse(reterr, "url", g_strdup_printf("the URL %s", problem));
        return validate_texts(&page_link_type, link, reterr);
}

int page_validate(const Page *page, Diagnostic **reterr) {
        int r;

        r = validate_texts(&page_type, page, reterr);
        if (r >= 0)
                r = validate_page_name(page->name, reterr);
        if (r >= 0)
                r = validate_url(page->url, reterr);
        if (r >= 0)
                r = validate_tags(page->tags, reterr);
        if (r >= 0)
                r = validate_look(page, reterr);
        if (r >= 0)
                r = validate_language(page, reterr);
        if (r >= 0 && page->after_usec > PAGE_AFTER_MAX_HOURS * USEC_PER_HOUR)
                r = refuse(reterr, "after", g_strdup_printf("must be at most %dh", PAGE_AFTER_MAX_HOURS));
        for (unsigned i = 0; r >= 0 && i < list_length(page->links); i++)
                r = in_list(validate_link(page, i, reterr), reterr, "links", i);
        for (unsigned i = 0; r >= 0 && i < list_length(page->groups); i++)
                r = in_list(validate_group(page, i, reterr), reterr, "groups", i);
        for (unsigned i = 0; r >= 0 && i < list_length(page->labels); i++)
                r = in_list(validate_label(page, i, reterr), reterr, "labels", i);
        for (unsigned i = 0; r >= 0 && i < list_length(page->degraded_by); i++)
                r = in_list(validate_degrader(page, i, reterr), reterr, "degraded_by", i);
        return r;
}

/* ---- references ---- */

static int find_unknown(char *const *names, const char *field, const Page *base, GHashTable *known,
                Diagnostic **reterr) {
        for (; names && *names; names++)
                if (!g_hash_table_contains(known, *names) && !(base && page_names_check(base, *names)))
                        return refuse(reterr, field, g_strdup_printf(NO_SUCH_CHECK_FORMAT, *names));
        return 0;
}

int page_validate_references(
                const Page *page, const Page *base, const GPtrArray *checks, Diagnostic **reterr) {
        g_autoptr(GHashTable) known = g_hash_table_new(g_str_hash, g_str_equal);
        int r;

        FOREACH (const Check, check, checks) {
                g_hash_table_add(known, check->id);
                g_hash_table_add(known, check->name ?: check->id);
        }
        r = find_unknown(page->checks, "checks", base, known, reterr);
        for (unsigned i = 0; r >= 0 && i < list_length(page->groups); i++) {
                const PageGroup *group = page->groups->pdata[i];

                r = in_list(find_unknown(group->checks, "checks", base, known, reterr), reterr, "groups", i);
        }
        for (unsigned i = 0; r >= 0 && i < list_length(page->labels); i++) {
                char *const names[] = { ((const PageLabel *) page->labels->pdata[i])->check, NULL };

                r = in_list(find_unknown(names, "check", base, known, reterr), reterr, "labels", i);
        }
        for (unsigned i = 0; r >= 0 && i < list_length(page->degraded_by); i++) {
                const PageDegrader *degrader = page->degraded_by->pdata[i];

                r = find_unknown((char *[]){ degrader->check, NULL }, "check", base, known, reterr);
                if (r >= 0)
                        r = find_unknown((char *[]){ degrader->by, NULL }, "by", base, known, reterr);
                r = in_list(r, reterr, "degraded_by", i);
        }
        return r;
}
