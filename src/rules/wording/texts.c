/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/texts.h"

#include <assert.h>

#include "base/limits.h"
#include "base/short-list.h"
#include "base/text.h"
#include "config/host.h"
#include "config/unstable-fit.h"
#include "model/incident.h"
#include "template/template.h"
#include "wording/event-list.h"
#include "wording/footer.h"
#include "wording/note.h"
#include "wording/reason.h"
#include "wording/repeats.h"
#include "wording/tags-label.h"
#include "wording/template-rules.h"
#include "wording/time-text.h"
#include "wording/wording.h"

enum {
        LINE_UNITS = 200,              /* of a title, and of a line of a default text */
        DESCRIBED_IN_CHAT_MAX = 3,     /* events in the message */
        DESCRIBED_IN_CHAT_BYTES = 600, /* of the text so far; Pushover cuts at 1,024 */
        NAMES_AFTER_BYTES = 400,       /* likewise: see must_name_all() */
        NAMED_IN_SUBJECT_MAX = 3,      /* checks with one verb */
        GATHERED_LINE_UNITS = 100,
        SHARED_LINES_BYTES = 2000, /* before SHARED_NAMES_MAX_BYTES of names */
        SHARED_TEXT_BYTES = SHARED_LINES_BYTES + SHARED_NAMES_MAX_BYTES
};

typedef struct Writer {
        const Message *message;
        const GPtrArray *zones; /* of its notification */
        const TextOptions *options;
        GHashTable *defaults; /* the address of a default text -> Template, parsed on first use */
        bool subject_failed, body_failed;
} Writer;

static void writer_done(Writer *writer) {
        g_hash_table_unref(writer->defaults);
}

char *text_shorten(const char *text, size_t max) {
        const char *cut = text;
        size_t units = 0;

        for (const char *p = text; *p; p = g_utf8_next_char(p)) {
                if (units < max)
                        cut = p;
                units += (uint8_t) *p >= 0xf0 ? 2 : 1;
                if (units > max)
                        return g_strdup_printf("%.*s…", (int) (cut - text), text);
        }
        return g_strdup(text);
}

static GString *separate(GString *s, const char *separator) {
        return s->len > 0 ? g_string_append(s, separator) : s;
}

/* Consumes the part, which may be NULL. */
static void add_part(GString *text, const char *separator, char *part) {
        if (part)
                g_string_append(separate(text, separator), part);
        g_free(part);
}

/* Consumes the text, which may be NULL. */
static char *quote(const Writer *writer, char *text) {
        g_autofree char *plain = text;

        return plain ? markdown_quote(plain, writer->options->markdown) : NULL;
}

static void quote_variable(const Writer *writer, MessageContext *context, TemplateString *variable) {
        if (variable->n > 0 && writer->options->markdown != MARKDOWN_NONE)
                *variable = message_context_keep(
                                context, markdown_quote(variable->bytes, writer->options->markdown));
}

/* Appends lines to a default text. Consumes them; they may be NULL. */
static void add_lines(MessageContext *context, const char *separator, char *lines) {
        TemplateContext *v = message_context_get(context);

        if (text_is_set(lines)) {
                v->text = message_context_keep(context, g_strjoin(separator, v->text.bytes, lines, NULL));
                v->message = message_context_keep(
                                context, g_strjoin(separator, v->message.bytes, lines, NULL));
        }
        g_free(lines);
}

/* In a chat, good news needs no action, and the chat shows its time. */
static bool has_footer(const Writer *writer, const NoticeItem *item) {
        const bool is_bad_news = (wordings[item->event].event_class <= CLASS_EXPIRING && !item->is_test) ||
                                 wording_is_worse_than_its_verb(item);

        return writer->options->is_mail || is_bad_news;
}

static bool shares_its_event(const Writer *writer, const NoticeItem *item) {
        FOREACH (const NoticeItem, other, writer->message->notice->items)
                if (other != item && other->event == item->event)
                        return true;
        return false;
}

/* What the reader should do. name: of the item's check. */
static void add_advice(const Writer *writer, GString *footer, const NoticeItem *item, const char *name,
                bool has_link) {
        const bool is_single = writer->message->notice->items->len == 1;
        g_autofree char *common_advice =
                        shares_its_event(writer, item) ? footer_common_advice(writer->message->notice, item)
                                                       : NULL;
        g_autofree char *advice = common_advice ? NULL : footer_advice_text(item, name);

        add_part(footer, "\n",
                        advice && !is_single ? g_strjoin(": ", name, advice, NULL) : TAKE_PTR(advice));
        add_part(footer, "\n", g_strdup(common_advice));
        add_part(footer, "\n", footer_findings_advice(writer->message->notice));
        add_part(footer, "\n", footer_command_text(item, name, has_link));
}

/* In a message about several events, the footer is about the first. A mail has the times in its list. */
static void add_footer(const Writer *writer, MessageContext *context, const NoticeItem *item) {
        const char *name = message_context_get(context)->check->name.bytes;
        const bool is_single = writer->message->notice->items->len == 1;
        const bool has_link = message_context_get(context)->link.n > 0;
        g_autofree char *time = NULL;
        GString *footer;

        if (!has_footer(writer, item))
                return;
        footer = g_string_new(NULL);
        time = is_single || !writer->options->is_mail ? footer_time_text(item, writer->zones) : NULL;
        add_part(footer, "\n", time && !is_single ? g_strjoin(": ", name, time, NULL) : TAKE_PTR(time));
        add_part(footer, "\n", footer_unmonitored_text(writer->message->notice));
        if (!item_note_has(item, NOTED_FOR_CUSTOMER))
                add_advice(writer, footer, item, name, has_link);
        add_lines(context, writer->options->is_mail ? "\n\n" : "\n",
                        quote(writer, g_string_free(footer, /* free_segment= */ FALSE)));
}

/* The last line of a default text. A template of the alert places .Link itself. */
static void add_link(MessageContext *context) {
        const TemplateContext *v = message_context_get(context);

        if (v->sign.n > 0)
                add_lines(context, "\n", g_strdup(v->link.bytes));
}

/* Consumes the text, which may be NULL. */
static char *shorten_line(char *text) {
        g_autofree char *whole = text;

        return whole ? text_shorten(whole, LINE_UNITS) : NULL;
}

/* Who saw an outage. NULL: the item is no DOWN, a job has reported itself, or the target names its node. */
static char *witness_text(const NoticeItem *item, MessageContext *context) {
        const Transition *transition = item->transition;
        const char *seen = item_note_has(item, NOTED_UNCONFIRMED) ? "last seen down by " : "seen by ";

        if (item->event != NOTICE_DOWN || transition->check->type == CHECK_BEAT)
                return NULL;
        if (transition->total > 1)
                return g_strdup_printf("%s%" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT
                                       " nodes that monitor it",
                                seen, transition->not_ok, transition->total);
        if (!text_is_set(item->voter))
                return NULL;
        return g_strconcat(seen, message_context_keep_name(context, item->voter).bytes, NULL);
}

/* NULL: the item is no DOWN, or has none. It is not shortened, because that would break a link. */
static char *description_text(const NoticeItem *item, const TemplateContext *variables) {
        const TemplateString description = variables->check->description;

        return item->event == NOTICE_DOWN && description.n > 0 ? g_strdup(description.bytes) : NULL;
}

/* NULL: the item is no DOWN, or nothing is known to have changed. */
static char *changed_text(const NoticeItem *item, const TemplateContext *variables) {
        const TemplateString changes = variables->changed.text;

        return item->event == NOTICE_DOWN && changes.n > 0 ? g_strconcat("changed: ", changes.bytes, NULL)
                                                           : NULL;
}

/* What has become of a check since its outage was closed, or NULL. */
static char *sequel_text(const NoticeItem *item, const TemplateContext *variables) {
        const bool has_sequel = item->event == NOTICE_CLOSED && item->down > 0 && variables->note.n > 0;

        return has_sequel ? g_strdup(variables->note.bytes) : NULL;
}

/* After a second DOWN, the reader would wait for RECOVERED. NULL: the item is none. */
static char *calm_text(const NoticeItem *item) {
        g_autofree char *calm = NULL;

        if (item->event != NOTICE_DOWN || item->down == 0 || !item_note_has(item, NOTED_AGAIN))
                return NULL;
        calm = span_text(INCIDENT_CALM_USEC);
        return g_strconcat("a recovery message follows once it has been up for ", calm, NULL);
}

/* NULL: the item is no UNSTABLE. */
static char *outlook_text(const Writer *writer, const NoticeItem *item) {
        const bool gets_stable = !writer->options->omits_stable && !item->is_test;

        if (item->event != NOTICE_UNSTABLE)
                return NULL;
        return g_strconcat(item->transition->check->type == CHECK_UNIT ? "it runs now, but keeps failing"
                                                                       : "it is up, but some requests fail",
                        gets_stable ? "; STABLE follows when that has ended" : "", NULL);
}

/* ---- one check ---- */

/* Default texts show three variables differently than templates do. */
static TemplateContext plain_variables(
                const Writer *writer, const NoticeItem *item, MessageContext *context) {
        TemplateContext v = *message_context_get(context);
        g_autofree char *reason = reason_in_plain_words(item), *note = note_in_plain_words(item);

        if (item->until > 0)
                v.until = message_context_keep(context, moment_text(item->until, writer->zones));
        v.snapshot.detail = message_context_keep_detail(context, reason);
        v.note = message_context_keep_lines(context, note);
        return v;
}

static char *default_text(Writer *writer, const NoticeItem *item, MessageContext *context) {
        const char *source = wording_text(item);
        const TemplateContext variables = plain_variables(writer, item, context);
        Template *template = g_hash_table_lookup(writer->defaults, source);
        g_autoptr(GString) raw = g_string_new(NULL);
        GString *text = g_string_new(item->is_test && item->event != NOTICE_TEST ? "only a test" : "");
        g_auto(GStrv) lines = NULL;

        if (!template) {
                (void) template_parse("text", source, strlen(source), &template, NULL);
                (void) g_hash_table_insert(writer->defaults, (char *) source, template);
        }
        (void) template_run(template, &variables, TEMPLATE_STEPS_MAX, raw, NULL);
        lines = g_strsplit(raw->str, "\n", -1);
        for (char **p = lines; *p; p++) {
                g_autofree char *line = text_shorten(*p, LINE_UNITS);

                if (*line)
                        g_string_append(separate(text, "\n"), line);
        }
        add_part(text, "\n", changed_text(item, &variables));
        add_part(text, "\n", witness_text(item, context));
        add_part(text, "\n", footer_beat_text(item, writer->zones));
        if (item->event == NOTICE_DOWN)
                add_part(text, "\n", shorten_line(lateness_text(item, variables.note.bytes, writer->zones)));
        add_part(text, "\n", calm_text(item));
        add_part(text, "\n", outlook_text(writer, item));
        add_part(text, "\n", sequel_text(item, &variables));
        add_part(text, "\n", unwatched_text(item, writer->zones));
        if (item->collapsed > 0)
                g_string_append_printf(text,
                                "\n%" G_GUINT64_FORMAT " more outage%s while this alert was failing",
                                item->collapsed, item->collapsed == 1 ? "" : "s");
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* The variables of one item, with the default texts. quotes: whether their Markdown is quoted, except in
 * .Title. The description never is: the administrator has written it for this reader. */
static MessageContext *describe(Writer *writer, const NoticeItem *item, bool quotes) {
        MessageContext *context = message_context_new(writer->message, item, &writer->options->escapes);
        TemplateContext *v = message_context_get(context);
        g_autofree char *title = NULL;

        if (item->event == NOTICE_TEST && writer->options->is_mail)
                title = g_strdup_printf("TEST quptime alert %s", v->alert.bytes);
        else if (item->event == NOTICE_TEST)
                title = g_strdup_printf("TEST %s", v->check->name.bytes);
        else
                title = g_strdup_printf("%s%s %s", item->is_test ? "TEST " : "", v->verb.bytes,
                                v->check->name.bytes);
        v->sign = template_string(wording_sign(item));
        v->title = message_context_keep(context, text_shorten(title, LINE_UNITS));
        v->text = message_context_keep(context, default_text(writer, item, context));
        v->summary = message_context_keep(
                        context, g_strdup_printf("%s: %.*s", v->title.bytes,
                                                 (int) strcspn(v->text.bytes, "\n"), v->text.bytes));
        v->message = message_context_keep(context, g_strdup_printf("%s\n%s", v->title.bytes, v->text.bytes));
        if (quotes) {
                quote_variable(writer, context, &v->summary);
                quote_variable(writer, context, &v->text);
                quote_variable(writer, context, &v->message);
        }
        add_lines(context, "\n", description_text(item, v));
        return context;
}

/* Services reject a message without a visible character, so the notification would be lost. */
static bool is_blank(const char *text) {
        for (; *text; text = g_utf8_next_char(text))
                if (!g_unichar_isspace(g_utf8_get_char(text)) &&
                                !g_unichar_iszerowidth(g_utf8_get_char(text)))
                        return false;
        return true;
}

/* Templates for qu end in "{{else}} is online", which would be wrong for a reminder. */
static bool knows_event(const char *template, NoticeEvent event) {
        if (!text_is_set(template) || event == NOTICE_MOVED) /* it would be worded as a recovery */
                return false;
        return wordings[event].is_of_qu || strstr(template, ".Event") ||
               (notice_event_is_about_stability(event) && template_names_unstable(template));
}

/* A template may hide the target and the reason from its readers, and its author may never have heard of
 * UNSTABLE. So if it gives no text for that event, the replacement tells no more than the template would.
 * NULL: the default text may replace it. */
static char *discreet_text(const Writer *writer, const NoticeItem *item, const MessageContext *context,
                const char *template) {
        const TemplateContext *v = message_context_get(context);

        if (!notice_event_is_about_stability(item->event) || !template_may_misread_unstable(template))
                return NULL;
        if (strstr(template, ".Check.Name"))
                return quote(writer, g_strdup(v->title.bytes));
        return g_strconcat(item->is_test ? "TEST " : "", v->verb.bytes, NULL);
}

/* A template keeps its own Markdown, and the names that it may compare or put into a link. Only text from
 * servers, jobs and acknowledgements is quoted. NULL: nothing is. A template with a backtick may have that
 * text in code already, where the quoting would show. */
static MessageContext *describe_quoted(Writer *writer, const NoticeItem *item, const char *template) {
        MessageContext *context;
        TemplateContext *v;

        if (writer->options->markdown == MARKDOWN_NONE || strchr(template, '`'))
                return NULL;
        context = describe(writer, item, /* quotes= */ true);
        v = message_context_get(context);
        quote_variable(writer, context, &v->snapshot.detail);
        quote_variable(writer, context, &v->changed.text);
        quote_variable(writer, context, &v->reason);
        quote_variable(writer, context, &v->note);
        return context;
}

/* The result of the alert's template. NULL: use the default text. */
static char *own_text(
                Writer *writer, const NoticeItem *item, const MessageContext *context, bool is_subject) {
        const char *source = is_subject ? writer->message->subject_template : writer->message->body_template;
        bool *failed = is_subject ? &writer->subject_failed : &writer->body_failed;
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        _cleanup_(message_context_freep) MessageContext *quoted = NULL;
        g_autofree char *text = NULL;

        if (!knows_event(source, item->event))
                return NULL;
        quoted = describe_quoted(writer, item, source);
        if ((is_subject ? template_render_subject : template_render_body)(
                            source, quoted ?: context, &text, &fault) >= 0) {
                const bool is_misread = item->event == NOTICE_UNSTABLE &&
                                        template_has_misread_unstable(source, text);

                if (!is_blank(text) && !is_misread)
                        return TAKE_PTR(text);
                fault = diagnostic_new(1, 1, is_subject ? FIELD_SUBJECT_TEMPLATE : FIELD_BODY_TEMPLATE,
                                g_strdup(is_misread ? "the result for UNSTABLE is about a certificate"
                                                    : "the result is empty"));
        }
        if (writer->options->faults && !*failed)
                g_ptr_array_add(writer->options->faults, TAKE_PTR(fault));
        *failed = true;
        return discreet_text(writer, item, context, source);
}

static MessageContext *write_one(Writer *writer, const NoticeItem *item) {
        MessageContext *context = describe(writer, item, /* quotes= */ false);
        char *subject = own_text(writer, item, context, /* is_subject= */ true);
        char *body = own_text(writer, item, context, /* is_subject= */ false);
        TemplateContext *v;

        if (writer->options->markdown != MARKDOWN_NONE) {
                (void) message_context_free(context);
                context = describe(writer, item, /* quotes= */ true);
        }
        v = message_context_get(context);
        quote_variable(writer, context, &v->title);
        if (subject)
                v->title = v->summary = message_context_keep(context, subject);
        if (body) {
                v->text = v->message = message_context_keep(context, body);
                v->sign = template_string("");
        } else
                add_footer(writer, context, item);
        add_link(context);
        return context;
}

/* A report replaces the body template. Its text is not expanded as a template. */
static MessageContext *write_report(Writer *writer, const NoticeItem *item) {
        MessageContext *context = describe(writer, item, /* quotes= */ false);
        TemplateContext *v = message_context_get(context);

        if (v->snapshot.detail.n > 0) /* ReportText.result */
                v->title = message_context_keep(
                                context, g_strjoin(": ", v->title.bytes, v->snapshot.detail.bytes, NULL));
        v->text = message_context_keep_lines(context, writer->message->body_template);
        quote_variable(writer, context, &v->text);
        quote_variable(writer, context, &v->title);
        v->summary = v->title;
        v->message = message_context_keep(context, g_strjoin("\n", v->title.bytes, v->text.bytes, NULL));
        message_context_link_to_list(context, writer->message);
        add_lines(context, "\n\n", g_strdup(v->link.bytes));
        return context;
}

/* ---- several checks ---- */

static EventClass class_of(const NoticeItem *item) {
        return wordings[item->event].event_class;
}

/* The most urgent first. Within a class, outages come before the other events. */
static int compare_items(gconstpointer p, gconstpointer q) {
        const NoticeItem *a = *(NoticeItem *const *) p, *b = *(NoticeItem *const *) q;

        if (class_of(a) != class_of(b))
                return (int) class_of(a) - (int) class_of(b);
        return (int) a->event - (int) b->event;
}

static void add_names(GString *title, const GPtrArray *items, unsigned from, unsigned end) {
        for (unsigned i = from; i < end; i++) {
                const NoticeItem *item = items->pdata[i];

                add_part(title, ", ", text_clean(item->transition->check->name ?: "", NAME_MAX_BYTES));
        }
}

/* "DOWN db and 4 more, RECOVERED web" */
static char *gather_titles(Writer *writer, const GPtrArray *items, bool with_template) {
        GString *title = g_string_new(NULL);

        for (unsigned i = 0, end = 0; i < items->len; i = end) {
                const NoticeItem *item = items->pdata[i];
                _cleanup_(message_context_freep) MessageContext *context =
                                describe(writer, item, /* quotes= */ false);
                g_autofree char *own =
                                with_template ? own_text(writer, item, context, /* is_subject= */ true)
                                              : NULL;

                while (end < items->len && ((const NoticeItem *) items->pdata[end])->event == item->event)
                        end++;
                quote_variable(writer, context, &message_context_get(context)->title);
                g_string_append(separate(title, ", "), own ?: message_context_get(context)->title.bytes);
                if (writer->options->is_mail && !own && end - i <= NAMED_IN_SUBJECT_MAX)
                        add_names(title, items, i + 1, end);
                else
                        short_list_end(title, end - i - 1);
        }
        return g_string_free(title, /* free_segment= */ FALSE);
}

static char *shorten_summary(const NoticeItem *item, const char *summary, size_t max) {
        const char *log = reason_find_cut_log(item, summary);
        g_autofree char *shorter = g_strdup(summary);
        const long excess = g_utf8_strlen(summary, -1) - (long) max;

        if (log && excess > 0 && excess < g_utf8_strlen(log, -1))
                (void) g_strlcpy(shorter + (log - summary), g_utf8_offset_to_pointer(log, excess),
                                strlen(log) + 1);
        return text_shorten(shorter, max);
}

/* NULL: the target has no host, or the event is no outage. */
static char *server_text(const NoticeItem *item, MessageContext *context) {
        g_autofree char *host =
                        item->event == NOTICE_DOWN ? check_target_host(item->transition->check) : NULL;

        return text_is_set(host) ? g_strconcat("on ", message_context_keep_name(context, host).bytes, NULL)
                                 : NULL;
}

static void fill_remarks(
                const Writer *writer, MessageContext *context, const TemplateContext *v, EventLine *line) {
        const NoticeItem *item = line->item;
        char **remarks = line->remarks;

        remarks[REMARK_SERVER] = server_text(item, context);
        remarks[REMARK_NODE] = v->host.n > 0 ? g_strconcat("on ", v->host.bytes, NULL) : NULL;
        remarks[REMARK_SEQUEL] = sequel_text(item, v);
        remarks[REMARK_UNWATCHED] = unwatched_text(item, writer->zones);
        if (writer->options->is_mail) {
                remarks[REMARK_WITNESS] = witness_text(item, context);
                remarks[REMARK_TIME] = footer_time_text(item, writer->zones);
                remarks[REMARK_CALM] = calm_text(item);
                remarks[REMARK_CHANGED] = changed_text(item, v);
                remarks[REMARK_BEAT] = footer_beat_text(item, writer->zones);
        }
        if (writer->options->is_mail && item->event == NOTICE_DOWN)
                remarks[REMARK_LATENESS] = shorten_line(lateness_remark(item, v->note.bytes, writer->zones));
        else if (item_note_has(item, NOTED_UNCONFIRMED))
                remarks[REMARK_LATENESS] = g_strdup(NOTE_UNCONFIRMED);
        if (v->note.n > 0 && (item->event == NOTICE_RECOVERED || item->event == NOTICE_UNSTABLE))
                remarks[REMARK_NOTE] = g_strdup(v->note.bytes);
}

static EventLine *default_line(const Writer *writer, const NoticeItem *item, MessageContext *context) {
        const TemplateContext v = plain_variables(writer, item, context);
        const bool gives_reason = item->event == NOTICE_DOWN || item->event == NOTICE_REMINDER ||
                                  item->event == NOTICE_CANNOT_PROBE;
        EventLine *line = g_new0(EventLine, 1);

        line->item = item;
        line->summary = shorten_summary(item, v.summary.bytes,
                        writer->options->names_all || item->shared ? LINE_UNITS : GATHERED_LINE_UNITS);
        if (gives_reason && v.snapshot.detail.n > 0)
                line->reason = shorten_summary(item, v.snapshot.detail.bytes, LINE_UNITS);
        if (item->event == NOTICE_REMINDER)
                line->bare = g_strconcat(v.title.bytes, ": down for ", v.downtime.bytes, NULL);
        else
                line->bare = g_strdup(v.title.bytes);
        fill_remarks(writer, context, &v, line);
        return line;
}

/* EventLine.description */
static char *indented_description(const NoticeItem *item, const TemplateContext *variables) {
        g_autofree char *description = description_text(item, variables);
        g_auto(GStrv) lines = description ? g_strsplit(description, "\n", -1) : NULL;
        GString *text = g_string_new(NULL);

        for (char **p = lines; p && *p; p++)
                if (**p)
                        g_string_append_printf(text, "\n  %s", *p);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* In a chat, descriptions must not crowd out the names of further checks, or the link. */
static bool has_room_in_chat(const GString *text, const GPtrArray *items, const TemplateContext *variables) {
        return items->len <= DESCRIBED_IN_CHAT_MAX &&
               text->len + variables->check->description.n <= DESCRIBED_IN_CHAT_BYTES;
}

/* The names of the checks of items[from] and later that have this event: "also UNSTABLE: db, web". NULL:
 * there are none. */
static char *names_line(const Writer *writer, const GPtrArray *items, unsigned from, NoticeEvent event) {
        g_autoptr(GString) names = g_string_new(NULL);

        for (unsigned i = from; i < items->len; i++) {
                const NoticeItem *item = items->pdata[i];
                _cleanup_(message_context_freep) MessageContext *context = NULL;

                if (item->event != event)
                        continue;
                context = message_context_new(writer->message, item, &writer->options->escapes);
                add_part(names, ", ", g_strdup(message_context_get(context)->check->name.bytes));
        }
        return names->len > 0 ? g_strdup_printf("also %s: %s", wordings[event].verb, names->str) : NULL;
}

static bool is_shared(const GPtrArray *items) {
        return ((const NoticeItem *) items->pdata[0])->shared;
}

/* An alert gets few messages about stability, so each must name all its checks, even in a chat. But a
 * template that shows no names keeps them hidden. A shared incident is all that its reader learns of its
 * checks. */
static bool must_name_all(const Writer *writer, const GPtrArray *items) {
        const char *template = writer->message->body_template;

        FOREACH (const NoticeItem, item, items)
                if (incident_kind_of_item(item) != INCIDENT_UNSTABLE)
                        return is_shared(items);
        return !template_may_misread_unstable(template) || strstr(template, ".Check.Name");
}

/* Whether a chat has room for the line of a further event, after n lines with this text. */
static bool has_room_for_line(const GString *text, const GPtrArray *items, unsigned n, bool names_follow) {
        const size_t max = is_shared(items) ? SHARED_LINES_BYTES : NAMES_AFTER_BYTES;

        return n < GATHERED_LINES && (!names_follow || text->len < max);
}

/* Returns the parts of the line, which the caller frees. */
static EventLine *add_default_line(const Writer *writer, GString *text, const GPtrArray *items,
                const NoticeItem *item, MessageContext *context) {
        EventLine *line = default_line(writer, item, context);

        add_part(text, "\n", event_line_text(line, writer->options->markdown));
        if (writer->options->names_all || has_room_in_chat(text, items, message_context_get(context))) {
                line->description = indented_description(item, message_context_get(context));
                g_string_append(text, line->description);
        }
        return line;
}

/* One for each event among items[from] and later. */
static void add_names_lines(const Writer *writer, GString *text, const GPtrArray *items, unsigned from) {
        bool is_named[_NOTICE_EVENT_MAX] = {};

        for (unsigned i = from; i < items->len; i++) {
                const NoticeEvent event = ((const NoticeItem *) items->pdata[i])->event;

                if (!is_named[event])
                        add_part(text, "\n", quote(writer, names_line(writer, items, i, event)));
                is_named[event] = true;
        }
}

/* A line for each check of a shared incident. NULL: it is none, has a template, or would get too long. */
static char *all_shared_lines(Writer *writer, const GPtrArray *items) {
        g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(event_line_free_item);
        g_autofree char *text = NULL;

        if (!is_shared(items) || text_is_set(writer->message->body_template))
                return NULL;
        FOREACH (const NoticeItem, item, items) {
                _cleanup_(message_context_freep) MessageContext *context =
                                describe(writer, item, /* quotes= */ false);
                EventLine *line = default_line(writer, item, context);

                line->description = indented_description(item, message_context_get(context));
                g_ptr_array_add(lines, line);
        }
        text = event_list_text(lines, writer->options->markdown);
        return strlen(text) <= SHARED_TEXT_BYTES ? TAKE_PTR(text) : NULL;
}

/* The lines are first written whole, which shows how many fit. They stay so beside those of a template. */
static char *gather_lines(Writer *writer, const GPtrArray *items, bool *ret_used_template) {
        const bool names_all = writer->options->names_all, names_follow = must_name_all(writer, items);
        GString *text = g_string_new(NULL);
        g_autoptr(GPtrArray) defaults = g_ptr_array_new_with_free_func(event_line_free_item);
        unsigned n;

        *ret_used_template = false;
        for (n = 0; n < items->len && (names_all || has_room_for_line(text, items, n, names_follow)); n++) {
                const NoticeItem *item = items->pdata[n];
                _cleanup_(message_context_freep) MessageContext *context =
                                describe(writer, item, /* quotes= */ false);
                g_autofree char *line = NULL;

                if (n < GATHERED_LINES && text->len < TEMPLATE_OUTPUT_MAX_BYTES)
                        line = own_text(writer, item, context, /* is_subject= */ false);
                else
                        line = discreet_text(writer, item, context, writer->message->body_template);
                if (line) {
                        *ret_used_template = true;
                        g_string_append(separate(text, "\n"), line);
                } else
                        g_ptr_array_add(defaults, add_default_line(writer, text, items, item, context));
                while (text->str[text->len - 1] == '\n')
                        g_string_truncate(text, text->len - 1);
        }
        if (!*ret_used_template && !is_shared(items)) /* its headings would count only these lines */
                add_part(g_string_truncate(text, 0), "",
                                event_list_text(defaults, writer->options->markdown));
        if (names_follow)
                add_names_lines(writer, text, items, n);
        else if (n < items->len)
                g_string_append_printf(text, "\nand %u more", items->len - n);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* items: those for the title. lines: all. */
static MessageContext *write_several(Writer *writer, const GPtrArray *items, const GPtrArray *lines) {
        MessageContext *context = describe(writer, items->pdata[0], /* quotes= */ false);
        TemplateContext *v = message_context_get(context);
        g_autofree char *heading = gather_titles(writer, items, /* with_template= */ false);
        char *text = all_shared_lines(writer, lines);
        bool used_template = false;

        if (is_shared(items)) {
                g_auto(GStrv) tags = items_join_tags(items);

                message_context_set_tags(context, tags);
        } else
                v->incident = v->id;
        FOREACH (const NoticeItem, item, items)
                if (wording_is_worse_than_its_verb(item))
                        v->sign = template_string(wording_sign(item));
        v->title = v->summary = message_context_keep(
                        context, gather_titles(writer, items, /* with_template= */ true));
        v->text = v->message =
                        message_context_keep(context, text ?: gather_lines(writer, lines, &used_template));
        if (used_template)
                v->sign = template_string("");
        else
                v->message = message_context_keep(
                                context, g_strdup_printf("%s\n%s", heading, v->text.bytes));
        if (!used_template)
                add_footer(writer, context, items->pdata[0]);
        message_context_link_to_list(context, writer->message);
        add_link(context);
        return context;
}

/* A message can end one incident of a check and begin the next of that kind. Maps each such end to the new
 * beginning, and back. */
static GHashTable *find_new_incidents(const GPtrArray *items) {
        g_autoptr(GHashTable) ends = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        GHashTable *pairs = g_hash_table_new(NULL, NULL);

        FOREACH (NoticeItem, item, items) {
                g_autofree char *key = g_strdup_printf(
                                "%d %s", incident_kind_of_item(item), item->transition->check->name ?: "");
                NoticeItem *end = g_hash_table_lookup(ends, key);

                if (class_of(item) == CLASS_RECOVERED)
                        (void) g_hash_table_insert(ends, TAKE_PTR(key), item);
                else if (end && notice_event_begins(item->event) &&
                                g_strcmp0(end->incident, item->incident) != 0) {
                        (void) g_hash_table_remove(ends, key);
                        (void) g_hash_table_insert(pairs, item, end);
                        (void) g_hash_table_insert(pairs, end, item);
                }
        }
        return pairs;
}

static MessageContext *write_message(const Message *message, const TextOptions *options) {
        _cleanup_(writer_done) Writer writer = {
                .message = message,
                .zones = message->notice->zones,
                .options = options,
                .defaults = options->parsed ? g_hash_table_ref(options->parsed)
                                            : g_hash_table_new_full(NULL, NULL, NULL, template_free_item),
        };
        const GPtrArray *items = message->notice->items;
        g_autoptr(GPtrArray) sorted = g_ptr_array_new();
        g_autoptr(GPtrArray) lines = g_ptr_array_new();
        g_autoptr(GPtrArray) named = NULL;
        g_autoptr(GHashTable) pairs = find_new_incidents(items);

        assert(items && items->len > 0);

        if (notice_first(message->notice)->event == NOTICE_REPORT)
                return write_report(&writer, items->pdata[0]);
        FOREACH (NoticeItem, item, items)
                if (notice_event_begins(item->event) || !g_hash_table_contains(pairs, item))
                        g_ptr_array_add(sorted, item);
        g_ptr_array_sort(sorted, compare_items); /* stable */
        FOREACH (NoticeItem, item, sorted) {
                NoticeItem *end = g_hash_table_lookup(pairs, item);

                if (end) /* the last line about a check is its current state */
                        g_ptr_array_add(lines, end);
                g_ptr_array_add(lines, item);
        }
        if (items->len == 1)
                return write_one(&writer, items->pdata[0]);
        named = items_for_title(sorted);
        return write_several(&writer, named, lines);
}

MessageContext *texts_render(const Message *message, const TextOptions *options) {
        g_autoptr(GPtrArray) items = items_without_repeated_ends(message->notice->items);
        Notice notice = *message->notice;
        Message shown = *message;
        MessageContext *context;

        notice.items = items;
        shown.notice = &notice;
        context = write_message(&shown, options);
        if (notice.tags) {
                g_auto(GStrv) tags = tags_label_split(notice.tags);

                message_context_set_tags(context, tags);
        }
        return context;
}
