/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include <string.h>

#include "base/limits.h"
#include "model/finding-memory.h"
#include "model/findings.h"
#include "model/incident.h"
#include "wire/codec.h"

static bool has(const char *marks, const char *text, FindingMark mark) {
        return finding_has_mark(marks, finding_key(marks, text), mark);
}

/* list: as a server reports it */
static unsigned count_new(const char *list) {
        g_autoptr(GPtrArray) findings = findings_parse(list);
        g_autofree char *marks = NULL;
        unsigned n = 0;

        FOREACH (const ListedFinding, finding, findings) {
                n += !has(marks, finding->text, FINDING_LOGGED);
                finding_marks_add(&marks, finding->text, FINDING_LOGGED);
        }
        return n;
}

static void test_three_of_a_family_are_new(void) {
        static const char *const families[] = {
                "/data1 is full; /data2 is full; /data1 is full; /data3 is full; /data100 is full",
                "ceph-osd@1.service; ceph-osd@3.service; ceph-osd@12.service; ceph-osd@4.service",
                "session-9.scope; session-123.scope; session-1234.scope; session-1234567.scope",
                "run-r3fa9c1d2.service; run-rb07e55aa.service; run-r00000001.service; run-rabcdefab.service",
                "j@3fa9c1d2-0b1c-4e2f; j@aa09c1d2-beef-4000; j@12345678-1234-4abc; j@ABCDEF01-00FF-4A4A",
                "load is 9.5; load is 10.25; load is 11.0; load is 130.75",
        };

        for (size_t i = 0; i < G_N_ELEMENTS(families); i++)
                g_assert_cmpuint(count_new(families[i]), ==, 3);
}

static void test_names_are_no_numbers(void) {
        g_assert_cmpuint(count_new("ca1.service; ca2.service; ca3.service; db1.service"), ==, 4);
        g_assert_cmpuint(count_new("/mnt/sda1; /mnt/sdb1; /mnt/sdc1; /mnt/sdd1"), ==, 4);
        g_assert_cmpuint(count_new("/data1; /data2; /data3; /data"), ==, 4);
}

static void test_covered_findings_are_forgotten_last(void) {
        g_autofree char *marks = NULL;

        finding_marks_add(&marks, "covered", FINDING_COVERED);
        for (unsigned i = 1; i <= 100; i++) {
                g_autofree char *text = g_strnfill(i, 'x');

                finding_marks_add(&marks, text, FINDING_LOGGED);
                g_assert_true(has(marks, text, FINDING_LOGGED));
        }
        g_assert_cmpuint(strlen(marks), <=, FINDING_MARKS_MAX_BYTES);
        g_assert_false(has(marks, "x", FINDING_LOGGED));
        g_assert_true(has(marks, "covered", FINDING_COVERED));
        finding_marks_clear(&marks, FINDING_COVERED);
        g_assert_false(has(marks, "covered", FINDING_COVERED));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/model/finding-memory/three-of-a-family-are-new", test_three_of_a_family_are_new);
        g_test_add_func("/model/finding-memory/names-are-no-numbers", test_names_are_no_numbers);
        g_test_add_func("/model/finding-memory/covered-findings-are-forgotten-last",
                        test_covered_findings_are_forgotten_last);
        return g_test_run();
}
