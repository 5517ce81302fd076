/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Templates that would keep the master's loop busy. Each must end, by itself or at a limit, in about the
 * time that hashing some data takes. */
#include <string.h>
#include <time.h>

#include "base/limits.h"
#include "wording/sample.h"
#include "wording/template-rules.h"

#define HASHED_BYTES (8 * 1024 * 1024)
#define FOREVER "{{range 1000000000}}"

#define TEN(text) text text text text text text text text text text

typedef struct Bomb {
        const char *begin;
        const char *repeated; /* up to the greatest length */
        const char *end;
} Bomb;

static const Bomb bombs[] = {
        { "{{$x:=1}}", "{{$a:=1}}", "{{range $x = 1000000000}}{{end}}" },
        { "{{$x:=1}}{{$a:=1}}{{$a:=1}}{{$a:=1}}{{$a:=1}}{{$a:=1}}{{$a:=1}}{{$a:=1}}{{$a:=1}}" FOREVER
          "{{$x = $x}}{{end}}",
                        "", "" },
        { "", "{{.}}", "" },
        { "{{with nil}}{{print", " 5e-324", "}}{{end}}" },
        { "{{define \"a\"}}", " ", "x{{end}}" TEN(TEN(TEN("{{define `a`}}{{end}}"))) },
        { "{{$f:=`%", "-", "d`}}" FOREVER "{{if printf $f}}{{end}}{{end}}" },
        { "{{$f:=`", "%%", "`}}" FOREVER "{{if printf $f}}{{end}}{{end}}" },
        { "{{$f:=`", "\x01", "`}}" FOREVER "{{if js $f}}{{end}}{{end}}" },
        { "{{$f:=`", "\x01", "`}}" FOREVER "{{if printf `%q` $f}}{{end}}{{end}}" },
        { "{{$f:=`", "\x01", "`}}" FOREVER "{{if printf `%# x` $f}}{{end}}{{end}}" },
        { "{{$f:=`", "Y", "`}}" FOREVER "{{if $.Snapshot.UpdateAt.Format $f}}{{end}}{{end}}" },
        { FOREVER "{{if urlquery `", "&", "`}}{{end}}{{end}}" },
        { FOREVER "{{if js `\x01\x01\x01\x01\x01\x01\x01\x01`}}{{end}}{{end}}", "", "" },
        { FOREVER "{{if $.Snapshot.UpdateAt.String}}{{end}}{{end}}", "", "" },
        { FOREVER "{{if print $.Snapshot.UpdateAt}}{{end}}{{end}}", "", "" },
        { FOREVER "{{if printf `%#v` $}}{{end}}{{end}}", "", "" },
        { FOREVER "{{if print 1.7976931348623157e308}}{{end}}{{end}}", "", "" },
        { FOREVER "{{if printf `%.1000000f` 1.5}}{{end}}{{end}}", "", "" },
        { FOREVER "{{if $.Snapshot.UpdateAt.UTC.UTC.UTC.UTC.UTC.YearDay}}{{end}}{{end}}", "", "" },
        { "", "\r\n", "x" },
};

static double cpu_seconds(void) {
        struct timespec now;

        g_assert_cmpint(clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now), ==, 0);
        return (double) now.tv_sec + (double) now.tv_nsec / 1e9;
}

static double hash_something(void) {
        g_autofree char *data = g_malloc0(HASHED_BYTES), *hash = NULL;
        double begin = cpu_seconds();

        hash = g_compute_checksum_for_data(G_CHECKSUM_SHA256, (const guchar *) data, HASHED_BYTES);
        return cpu_seconds() - begin;
}

static char *make_text(const Bomb *bomb) {
        GString *text = g_string_new(bomb->begin);
        size_t n = strlen(bomb->repeated);

        while (n > 0 && text->len + n + strlen(bomb->end) <= TEMPLATE_MAX_BYTES)
                g_string_append(text, bomb->repeated);
        g_string_append(text, bomb->end);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static double render(const char *text) {
        _cleanup_(notice_freep) Notice *notice =
                        sample_notice(sample_transition(CHECK_HTTP, NOTICE_DOWN, "", 0), NOTICE_DOWN, "");
        _cleanup_(message_context_freep) MessageContext *context = message_context_new(
                        &(Message){ .notice = (Notice *) notice }, notice->items->pdata[0], NULL);
        g_autofree char *subject = NULL;
        double begin = cpu_seconds();

        (void) template_render_subject(text, context, &subject, NULL);
        return cpu_seconds() - begin;
}

static void test_bombs(void) {
        for (size_t i = 0; i < G_N_ELEMENTS(bombs); i++) {
                g_autofree char *text = make_text(&bombs[i]);
                double ratio = 0;

                for (unsigned tries = 0; tries < 3; tries++) { /* the machine may be busy */
                        ratio = render(text) / hash_something();
                        if (ratio < 1)
                                break;
                }
                g_test_message("%.2f times: %.60s", ratio, text);
                g_assert_cmpfloat(ratio, <, 1);
        }
}

/* What would give way to the default text is refused when it is saved; what fails with the sample alone is
 * not. */
static void test_saved(void) {
        static const struct {
                const char *text;
                int result;
        } cases[] = {
                { "{{.Verb}}", 0 },
                { "{{index .Check.AlertIDs 3}}", 0 },
                { "{{range 4000}}{{end}}", 0 },
                { "{{range 6000}}{{end}}", -EINVAL },
                { "{{range 1000000000}}{{end}}", -EINVAL },
                { "{{printf `%100000d` 1}}", -EINVAL },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                Alert alert = { .body_template = (char *) cases[i].text };
                _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;

                g_assert_cmpint(alert_templates_validate(&alert, NULL, &diagnostic), ==, cases[i].result);
                g_assert_true(!diagnostic == !cases[i].result);
        }
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/wording/costs/bombs", test_bombs);
        g_test_add_func("/wording/costs/saved", test_saved);
        return g_test_run();
}
