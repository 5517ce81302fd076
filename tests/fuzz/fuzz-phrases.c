/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The input is the file of "quctl page edit --words". Accepted or not, it gives a page all its phrases, and
 * adds no markup. */
#include "base/limits.h"
#include "model/page-words.h"
#include "page/page.h"
#include "promise.h"
#include "wire/codec.h"

static const char fixed[] =
                "{\"at\":\"2026-11-17T13:32:00Z\",\"services\":[{\"id\":\"s\",\"state\":\"down\",\"up\":9,"
                "\"down\":1},{\"folded\":true,\"group\":\"g\"}],\"maintenance\":[{}],"
                "\"incidents\":[{\"outages\":[{\"service\":\"s\"}],\"updates\":[{}]}]}";

/* Returns the number of characters that make markup. */
static size_t render(const char *words) {
        _cleanup_(page_data_freep) PageData *data = NULL;
        g_autoptr(GPtrArray) files = NULL;
        size_t n = 0;

        PROMISE(codec_decode(&page_data_type, fixed, strlen(fixed), (void **) &data, NULL) >= 0);
        data->words = g_strdup(words);
        files = page_render(data);
        FOREACH (const PageFile, file, files) {
                const char *p = g_bytes_get_data(file->bytes, NULL);

                PROMISE(g_utf8_validate(p, -1, NULL));
                for (; (p = strpbrk(p, "<>\"")); p++)
                        n++;
        }
        return n;
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
        static size_t n_harmless;
        g_autofree char *text = g_strndup((const char *) bytes, MIN(size, PAGE_WORDS_MAX_BYTES));
        g_autofree char *mistake = page_words_mistake(text);

        PROMISE(!mistake || (g_str_has_prefix(mistake, "line ") && g_utf8_validate(mistake, -1, NULL)));
        n_harmless = n_harmless ?: render(NULL);
        PROMISE(render(text) == n_harmless);
        return 0;
}
