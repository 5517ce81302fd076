/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/address-test.h"

#include <errno.h>

#include "transport/joining.h"

typedef struct AddressTest {
        LocalNode *local;
        DialEffect effect;
} AddressTest;

static void address_test_free(AddressTest *test) {
        dial_effect_done(&test->effect);
        g_free(test);
}

static const char *find_problem(const AddressTest *test, int error, const char *fingerprint) {
        const Peer *expected = value_peer(test->local->value, test->effect.node);

        if (error == -ENXIO)
                return "the name was not found";
        if (error < 0)
                return g_strerror(-error);
        if (expected && g_strcmp0(fingerprint, expected->fingerprint) != 0 &&
                        g_strcmp0(fingerprint, expected->next_fingerprint) != 0)
                return "another node answers there";
        return NULL;
}

static void on_key(void *userdata, int error, const char *fingerprint, const JoinState *state,
                const char *text) {
        AddressTest *test = userdata;
        LocalNode *local = test->local;

        if (error != -ECANCELED && local->core) {
                core_dialled(local->core, instant_now(), &test->effect,
                                find_problem(test, error, fingerprint));
                local_run(local);
        }
        address_test_free(test);
}

void address_test_start(LocalNode *local, DialEffect dial_consumed) {
        AddressTest *test = g_new(AddressTest, 1);

        *test = (AddressTest){ local, dial_consumed };
        if (transport_fetch_key(local->transport, test->effect.address, now_boottime() + test->effect.within,
                            on_key, test) < 0)
                address_test_free(test);
}
