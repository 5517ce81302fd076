/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What a check expects of a reply. The first line is tried as PATH=VALUE, as a regular expression and as a
 * text with escapes. The rest is the reply. */
#include "base/pattern.h"
#include "base/text.h"
#include "promise.h"
#include "wire/codec.h"
#include "wire/json-path.h"

static bool is_late(void *steps) {
        return ++*(unsigned *) steps > 10000;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        Input input = input_of(data, size);
        g_autofree char *line = input_line(&input), *bytes = text_unescape(line, &size);
        const char *reply = input.n > 0 ? input.p : "";
        g_autofree char *once = json_mismatch((char *[]){ line, NULL }, reply, input.n, true);
        g_autofree char *twice = json_mismatch((char *[]){ line, line, NULL }, reply, input.n, false);
        unsigned steps = 0;

        PROMISE(!bytes || size <= strlen(line));
        PROMISE(!once == !twice);
        PROMISE(once || json_expectation_is_valid(line));
        if (once && g_str_has_prefix(once, "body is not"))
                PROMISE(json_guard(reply, input.n, NULL) < 0);
        PROMISE((pattern_search(line, reply, input.n, is_late, &steps) == -EINVAL) ==
                        (pattern_validate(line, NULL) < 0));
        PROMISE(steps <= 10001);
        return 0;
}
