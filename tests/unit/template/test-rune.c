/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "template/rune.h"

static void assert_class(gunichar rune, bool is_printable, bool is_word) {
        if (rune_is_printable(rune) != is_printable || rune_is_word(rune) != is_word)
                g_error("U+%04X is in the wrong class", rune);
}

/* An old character of each general category, so that GLib's version of Unicode does not matter. */
static void test_classes(void) {
        static const gunichar words[] = { 'a', 'Z', '0', '_', 0xE9, 0xC9, 0x1C5, 0x2B0, 0x65E5, 0x660 };
        static const gunichar signs[] = { ' ', '-', '~', 0x301, 0x903, 0x20DD, 0x2160, 0xB2, 0x203F, 0x2013,
                0x3008, 0x3009, 0xAB, 0xBB, 0xBF, 0xD7, 0x20AC, 0xB4, 0x1F600 };
        static const gunichar hidden[] = { 0, 0x1F, 0x7F, 0x85, 0x200D, 0xFFFF, 0xE000, 0xD800, 0xA0, 0x2028,
                0x2029, RUNE_MAX + 1 };

        for (size_t i = 0; i < G_N_ELEMENTS(words); i++)
                assert_class(words[i], /* is_printable= */ true, /* is_word= */ true);
        for (size_t i = 0; i < G_N_ELEMENTS(signs); i++)
                assert_class(signs[i], /* is_printable= */ true, /* is_word= */ false);
        for (size_t i = 0; i < G_N_ELEMENTS(hidden); i++)
                assert_class(hidden[i], /* is_printable= */ false, /* is_word= */ false);
}

static void assert_decodes(const char *s, size_t n, gunichar expected, size_t width) {
        gunichar rune = 0;

        g_assert_cmpuint(rune_decode(s, n, &rune), ==, width);
        g_assert_cmpuint(rune, ==, expected);
}

static void test_decoding(void) {
        char bytes[4];

        assert_decodes("A", 1, 'A', 1);
        assert_decodes("\0", 1, 0, 1);
        assert_decodes("é", 2, 0xE9, 2);
        assert_decodes("é", 1, RUNE_ERROR, 1);
        assert_decodes("\xef\xbf\xbd", 3, RUNE_ERROR, 3);
        assert_decodes("\xed\xa0\x80", 3, RUNE_ERROR, 1);     /* a surrogate */
        assert_decodes("\xc0\x80", 2, RUNE_ERROR, 1);         /* not the shortest form */
        assert_decodes("\xf4\x90\x80\x80", 4, RUNE_ERROR, 1); /* beyond U+10FFFF */
        assert_decodes("\xf4\x8f\xbf\xbf", 4, RUNE_MAX, 4);
        assert_decodes("\xe6\x97\x41", 3, RUNE_ERROR, 1);
        g_assert_cmpuint(rune_count("a\xff"
                                    "é\xe6\x97",
                                         6),
                        ==, 5);
        g_assert_cmpuint(rune_encode(0xD800, bytes), ==, 3);
        assert_decodes(bytes, 3, RUNE_ERROR, 3);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);

        g_test_add_func("/template/rune/classes", test_classes);
        g_test_add_func("/template/rune/decoding", test_decoding);
        return g_test_run();
}
