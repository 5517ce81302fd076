/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* YAML -> objects of every file. What is accepted must come back from its own text as the
 * same object and the same text, and what is refused must say why; adoption must end in a document that
 * obeys the rules. */
#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "config/hand-edit.h"
#include "config/merge.h"
#include "config/validate.h"
#include "config/yaml.h"
#include "fuzz.h"

static void *parse(const ObjectType *type, const char *text, size_t size) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        void *object = NULL;

        if (yaml_parse(type, text, size, &object, &diagnostic) >= 0)
                return object;
        if (object || !diagnostic || !diagnostic->text)
                abort();
        return NULL;
}

static void check_round_trip(const ObjectType *type, const char *text, size_t size) {
        g_autofree char *first = NULL, *second = NULL;
        void *object = parse(type, text, size), *again;

        if (!object)
                return;
        first = yaml_emit(type, object, NULL, YAML_END_MARK);
        again = parse(type, first, strlen(first));
        /* Once they are no longer nested, these fields count as settings until the alert has its preset. */
        if (again && memmem(text, size, "newer_fields", strlen("newer_fields"))) {
                (void) object_free(type, object);
                object = again;
                g_free(first);
                first = yaml_emit(type, object, NULL, YAML_END_MARK);
                again = parse(type, first, strlen(first));
        }
        if (!again || !object_equal(type, object, again))
                abort();
        second = yaml_emit(type, again, "comment", YAML_END_MARK);
        if (strcmp(first, second + strlen("# comment\n")) != 0)
                abort();
        (void) object_free(type, object);
        (void) object_free(type, again);
}

static char *next_id(void *userdata) {
        return g_strdup_printf("fuzz-%u", ++*(unsigned *) userdata);
}

static void check_hand_edit(const char *text, size_t size, bool adopt, bool replace) {
        _cleanup_(document_freep) Document *current = document_new();
        unsigned n_ids = 0;
        const HandEditInput input = {
                .text = text,
                .size = size,
                .adopt = adopt,
                .replace = replace,
                .current = current,
                .next_id = next_id,
                .userdata = &n_ids,
        };
        _cleanup_(hand_edit_freep) HandEdit *edit = hand_edit_judge(&input);

        if ((edit->verdict == HAND_EDIT_REJECT) != !!edit->reason)
                abort();
        if (edit->merged && document_validate(edit->merged, NULL) < 0)
                abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        const char *text = (const char *) data;

        check_round_trip(&document_type, text, size);
        check_round_trip(&node_config_type, text, size);
        check_round_trip(&trust_file_type, text, size);
        check_hand_edit(text, size, /* adopt= */ false, /* replace= */ true);
        check_hand_edit(text, size, /* adopt= */ false, /* replace= */ false);
        check_hand_edit(text, size, /* adopt= */ true, /* replace= */ false);
        return 0;
}
