/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The guess that a file or an import has a target which not all nodes reach. */

#include "base/list.h"
#include "config/warnings.h"
#include "config/yaml.h"

#define HOME "{node_id: n1, name: alpha}"
#define RENTED "peers: [" HOME ", {node_id: n2, name: bravo, advertise: 'vps.example.com:9901'}]\n"
#define ONE_LAN "peers: [" HOME ", {node_id: n2, name: bravo, advertise: '192.168.1.3:9901'}]\n"
#define NAS "{id: c1, name: nas, type: tcp, target: '192.168.1.50:445'"
#define TV "{id: c2, name: tv, type: icmp, target: 10.0.0.7}"

static Document *parse(const char *text) {
        void *document = NULL;

        g_assert_cmpint(yaml_parse(&document_type, text, strlen(text), &document, NULL), ==, 0);
        return document;
}

static unsigned count_warnings(const char *before_text, const char *text) {
        _cleanup_(document_freep) Document *before = parse(before_text), *document = parse(text);
        g_autoptr(GPtrArray) warnings = warnings_find(document, before, /* now= */ 0);
        unsigned n = 0;

        FOREACH (const ConfigWarning, warning, warnings)
                n += warning->kind == WARNING_PRIVATE_TARGET;
        return n;
}

static bool warns_of(const char *url) {
        g_autofree char *text =
                        g_strdup_printf(RENTED "checks: [{id: c, name: c, type: http, target: '%s'}]", url);

        return count_warnings(RENTED, text) == 1;
}

static void test_spellings(void) {
        g_assert_true(warns_of("http://jellyfin:8096/"));
        g_assert_true(warns_of("https://NAS.Lan./"));
        g_assert_true(warns_of("http://[fd00::5]/"));
        g_assert_false(warns_of("https://example.com/"));
        g_assert_false(warns_of("https://milan.example/"));
        g_assert_false(warns_of("http://[2001:db8::5]/"));
        g_assert_false(warns_of("http://localhost/")); /* it has another warning */
}

static void test_files_and_imports(void) {
        const char *imported = RENTED "checks: [" NAS ", disabled: true}]",
                   *enabled = RENTED "checks: [" NAS "}]";

        g_assert_cmpuint(count_warnings(RENTED, RENTED "checks: [" NAS "}, " TV "]"), ==, 2);
        g_assert_cmpuint(count_warnings(RENTED, imported), ==, 1);
        g_assert_cmpuint(count_warnings(imported, enabled), ==, 1);
        g_assert_cmpuint(count_warnings(imported, imported), ==, 0);
        g_assert_cmpuint(count_warnings(enabled, imported), ==, 0);
}

static void test_silence(void) {
        g_assert_cmpuint(count_warnings(RENTED, RENTED "checks: [" NAS ", nodes: [alpha]}]"), ==, 0);
        g_assert_cmpuint(count_warnings(ONE_LAN, ONE_LAN "checks: [" NAS "}]"), ==, 0);
        g_assert_cmpuint(count_warnings(RENTED "checks: [" NAS "}]", RENTED "checks: [" NAS "}, " TV "]"),
                        ==, 0);
        /* A join is measured instead. */
        g_assert_cmpuint(
                        count_warnings("peers: [" HOME "]\nchecks: [" NAS "}]", RENTED "checks: [" NAS "}]"),
                        ==, 0);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/private-targets/spellings", test_spellings);
        g_test_add_func("/private-targets/files-and-imports", test_files_and_imports);
        g_test_add_func("/private-targets/silence", test_silence);
        return g_test_run();
}
