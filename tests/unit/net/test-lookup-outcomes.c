/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How a lookup ends, for each behaviour of the name servers, the C library and the caller. A changed row
 * changes a vote or a text that users see. */

#include "lookup-world.h"

#define NO_HOST "resolve: no such host"
#define NO_ADDRESS "resolve: no address"
#define SERVER_FAILURE "resolve: server failure"
#define SILENT_SEARCH "resolve: no such host, and no answer for a search domain"
#define FAILING_SEARCH "resolve: no such host, and a server failure for a search domain"
#define NO_MDNS "resolve: no such host, and this node has no mDNS; install avahi-daemon and libnss-mdns"
#define SILENCE "no answer from any resolver"
#define REFUSED "resolver refused to answer"
#define NO_FILES "no file descriptors left"
#define FAILS "this node's resolver fails"
#define DENIES "this node's resolver denies names that exist"
#define FIRST_FAILS "this node's first resolver fails, and the others do not know the name"
#define SLOW "this node's resolver is slow"
#define BLOCKS "the name resolves to 0.0.0.0 or ::, so a resolver may block it"
#define BUSY "too many names wait for the C library of this node"
#define NO_MODULE "this node cannot load an NSS module that may know the name"

typedef struct Row {
        const char *name;
        const char *outcome;
        Scene scene;
} Row;

/* clang-format off */
static const Row rows[] = {
        { "addresses/both", "found 2, own delay 20 ms", { "both.test", .first.delay_ms = 20 } },
        { "addresses/slow-but-working", "found 2", { "both.test", .first.n_lost = 2 } },
        { "addresses/one-family", "found 1", { "both.test", AF_INET6 } },
        { "addresses/too-many", "found 16, more", { "four.test", AF_INET, .first.n_copies = 16 } },
        { "addresses/literal", "found 1, literal", { "0.0.0.0" } },
        { "addresses/literal-of-other-family", "DOWN resolve: no IPv6 address, literal",
          { "127.0.0.1", AF_INET6 } },
        { "addresses/localhost", "found 2", { "localhost" } },
        { "addresses/blocked", "abstain " BLOCKS ", blocked", { "blocked.test" } },
        { "addresses/half-blocked", "found 1, blocked", { "half.test" } },
        { "addresses/lost-family", "found 1, one family, own delay 200 ms",
          { "both.test", .first.lost_type = DNS_TYPE_AAAA } },
        { "addresses/wants-all", "found 2", { "both.test", .first.n_lost = 1, .wants_all = true } },
        { "addresses/wants-all-in-vain", "found 1, one family",
          { "both.test", .first.lost_type = DNS_TYPE_AAAA, .wants_all = true } },

        { "denial/no-name", "DOWN " NO_HOST, { "none.test" } },
        { "denial/no-address", "DOWN " NO_ADDRESS, { "empty.test" } },
        { "denial/no-ipv4", "DOWN resolve: no IPv4 address", { "six.test", AF_INET } },
        { "denial/no-ipv6", "DOWN resolve: no IPv6 address", { "four.test", AF_INET6 } },
        { "denial/of-all-names", "abstain " DENIES, { "four.test", .first.fault = FAKE_DNS_NO_NAMES } },
        { "denial/without-control", "DOWN " NO_HOST,
          { "four.test", .first.fault = FAKE_DNS_NO_NAMES, .without_control = true } },
        { "denial/by-second-server", "abstain " FIRST_FAILS,
          { "none.test", .first.fault = FAKE_DNS_SERVFAIL, .second.exists = true } },
        { "denial/after-refusal-without-control", "DOWN " NO_HOST,
          { "none.test", .first.fault = FAKE_DNS_REFUSES, .second.exists = true, .without_control = true } },
        { "denial/declined", "DOWN " NO_HOST, { "refused" } },
        { "denial/all-declined", "abstain " DENIES, { "four", .first.fault = FAKE_DNS_REFUSES } },

        { "failure/of-name", "DOWN " SERVER_FAILURE, { "broken.test" } },
        { "failure/of-all-names", "abstain " FAILS, { "four.test", .first.fault = FAKE_DNS_SERVFAIL } },
        { "failure/without-control", "DOWN " SERVER_FAILURE,
          { "four.test", .first.fault = FAKE_DNS_SERVFAIL, .without_control = true } },
        { "failure/silent-name", "DOWN " SILENCE, { "mute.test" } },
        { "failure/silent-name-without-control", "abstain " SILENCE,
          { "mute.test", .without_control = true } },
        { "failure/silent-server", "abstain " SILENCE, { "four.test", .first.is_silent = true } },
        { "failure/garbage", "abstain " SILENCE, { "four.test", .first.fault = FAKE_DNS_GARBAGE } },
        { "failure/refused", "abstain " REFUSED, { "refused.test" } },
        { "failure/refused-and-failed", "DOWN " SERVER_FAILURE,
          { "broken.test", .first.fault = FAKE_DNS_REFUSES, .second.exists = true } },
        { "failure/no-sockets", "abstain " NO_FILES, { "four.test", .lacks_sockets = true } },
        { "failure/no-hosts-file", "abstain " NO_FILES, { "four.test", .lacks_files = true } },
        { "failure/bad-name", "DOWN resolve: not a host name", { "a..test" } },

        { "search/bad-domain", "found 1", { "four", .search = "a..b test" } },
        { "search/after-failure", "found 1", { "four", .search = "failing test" } },
        { "search/after-half-a-denial", "found 1, one family",
          { "four", .search = "example test", .first.fault = FAKE_DNS_CLOSED,
            .first.lost_type = DNS_TYPE_AAAA, .without_control = true } },
        { "search/not-if-host-exists", "abstain " SILENCE,
          { "six.test", .search = "wild", .first.lost_type = DNS_TYPE_AAAA } },
        { "search/failing", "DOWN " FAILING_SEARCH, { "none.test", .search = "failing" } },
        { "search/failing-first", "DOWN " SERVER_FAILURE, { "none.test", .search = "failing", .ndots = 5 } },
        { "search/silent", "DOWN " SILENT_SEARCH, { "none.test", .search = "silent" } },
        { "search/silent-without-control", "abstain " SILENT_SEARCH,
          { "none.test", .search = "silent", .without_control = true } },
        { "search/refusing", "DOWN " NO_HOST, { "none.test", .search = "refusing" } },
        { "search/refusing-without-control", "abstain " REFUSED,
          { "none.test", .search = "refusing", .without_control = true } },
        { "search/wildcard", "found 1", { "none.test", .search = "wild" } },
        { "search/wildcard-after-failure", "DOWN " SERVER_FAILURE, { "broken.test", .search = "wild" } },
        { "search/after-wildcard", "found 1", { "four", .search = "failing wild test" } },
        { "search/as-written", "found 1, own delay 1500 ms",
          { "four.test", .search = "silent", .ndots = 5 } },
        { "search/as-written-in-vain", "DOWN " SILENCE, { "none.test", .search = "silent", .ndots = 5 } },

        /* The second server denies the name while the first is silent, so all names are asked again. */
        { "again/slow-server-knows", "found 1",
          { "four.corp", AF_INET, .first.delay_ms = 710, .second = { true, FAKE_DNS_CLOSED } } },
        { "again/slow-server-denies", "DOWN " NO_HOST,
          { "none.test", .first.delay_ms = 710, .second.exists = true } },
        { "again/dead-server", "abstain " FIRST_FAILS,
          { "none.test", .first.is_silent = true, .second.exists = true } },
        { "again/then-failure", "DOWN " SERVER_FAILURE,
          { "broken.corp", .first.delay_ms = 710, .second = { true, FAKE_DNS_CLOSED, .n_answered = 2 },
            .without_control = true } },
        { "again/then-records", "DOWN " NO_ADDRESS,
          { "empty.corp", .search = "example", .first.delay_ms = 710, .second = { true, FAKE_DNS_CLOSED },
            .without_control = true } },
        { "again/deadline", "abstain " FIRST_FAILS,
          { "none.test", .first.is_silent = true, .second.exists = true, .deadline_ms = 2000 } },
        { "again/deadline-without-control", "DOWN " NO_ADDRESS,
          { "empty.test", .first.is_silent = true, .second.exists = true, .without_control = true,
            .deadline_ms = 2000 } },
        { "again/deadline-keeps-first-denial", "DOWN " NO_HOST,
          { "empty.corp", .search = "example", .first.delay_ms = 710, .second = { true, FAKE_DNS_CLOSED },
            .without_control = true, .deadline_ms = 2000 } },

        { "nss/after-denial", "found 1, own delay 50 ms", { "none.local", .nss = { "127.0.0.1", 50 } } },
        { "nss/during-silence", "found 1, own delay 250 ms", { "mute.local", .nss = { "127.0.0.1", 50 } } },
        { "nss/during-control", "found 1, own delay 900 ms",
          { "none.local", .first.delay_ms = 610, .second = { true, .is_silent = true },
            .nss = { "127.0.0.1", 700 } } },
        { "nss/blocked", "abstain " BLOCKS ", blocked", { "none.local", .nss.address = "0.0.0.0" } },
        { "nss/other-family", "DOWN resolve: no IPv6 address",
          { "none.local", AF_INET6, .nss.address = "127.0.0.1" } },
        { "nss/not-for-numbers", "DOWN " NO_HOST, { "80", .nss.address = "127.0.0.1" } },
        { "nss/not-after-wildcard", "DOWN " SERVER_FAILURE,
          { "broken", .search = "failing wild", .nss.address = "127.0.0.1" } },
        { "nss/after-bad-name", "DOWN resolve: not a host name", { "a..local" } },
        { "nss/hangs", "DOWN " NO_HOST, { "none.local", .nss.hangs = true } },
        { "nss/asked-before-denial", "DOWN " NO_HOST,
          { "none.local", .first.delay_ms = 250, .nss.hangs = true } },
        { "nss/keeps-blame", "abstain " FAILS, { "none.local", .first.fault = FAKE_DNS_SERVFAIL } },
        { "nss/starved", "abstain " BUSY, { "none.local", .nss.is_starved = true } },
        { "nss/no-mdns", "DOWN " NO_MDNS, { "none.local", .nss.lacks_mdns = true } },
        { "nss/no-mdns-and-no-server", "abstain " NO_MDNS,
          { "none.local", .first.is_silent = true, .nss.lacks_mdns = true } },
        { "nss/no-module", "abstain " NO_MODULE, { "none.local", .nss.lacks_module = true } },
        { "nss/no-module-and-no-mdns", "abstain " NO_MODULE,
          { "none.local", .nss = { .lacks_mdns = true, .lacks_module = true } } },
        { "nss/no-module-but-found", "found 1",
          { "four.local", .first.n_lost = 2, .nss.lacks_module = true } },

        { "deadline/silent-name", "DOWN " SILENCE, { "mute.test", .deadline_ms = 1000 } },
        { "deadline/before-control", "abstain " SILENCE, { "mute.test", .deadline_ms = 100 } },
        { "deadline/without-control", "abstain " SILENCE,
          { "mute.test", .without_control = true, .deadline_ms = 1000 } },
        { "deadline/silent-search", "DOWN " SILENT_SEARCH,
          { "none.test", .search = "silent", .deadline_ms = 1000 } },
        { "deadline/failed-and-silent", "abstain " FAILS,
          { "mute.test", .first.fault = FAKE_DNS_SERVFAIL, .second = { true, .is_silent = true },
            .deadline_ms = 1000 } },
        { "deadline/failed-without-control", "DOWN " SERVER_FAILURE,
          { "mute.test", .first.fault = FAKE_DNS_SERVFAIL, .second.exists = true, .without_control = true,
            .deadline_ms = 1000 } },
        { "deadline/refused-and-silent", "abstain " REFUSED,
          { "mute.test", .first.fault = FAKE_DNS_REFUSES, .second.exists = true, .deadline_ms = 1000 } },
        { "deadline/refusing-search", "abstain " FAILS,
          { "none.test", .search = "refusing", .first.delay_ms = 20, .deadline_ms = 110 } },
        { "deadline/control-of-denial", "DOWN " NO_HOST,
          { "none.test", .first.delay_ms = 100, .deadline_ms = 150 } },
        { "deadline/control-of-failure", "abstain " FAILS,
          { "broken.test", .first.delay_ms = 50, .deadline_ms = 230 } },
        { "deadline/wildcard", "abstain " FAILS,
          { "broken.test", .search = "wild", .first.delay_ms = 40, .deadline_ms = 220 } },
        { "deadline/nss-hangs", "DOWN " NO_HOST, { "none.local", .nss.hangs = true, .deadline_ms = 1000 } },
        { "deadline/nss-hangs-during-silence", "DOWN " SILENCE,
          { "mute.local", .nss.hangs = true, .deadline_ms = 1000 } },
        { "deadline/nss-starved", "abstain " BUSY,
          { "mute.local", .nss.is_starved = true, .deadline_ms = 1000 } },
        { "deadline/no-mdns", "DOWN " SILENCE,
          { "mute.local", .nss.lacks_mdns = true, .deadline_ms = 1000 } },
        { "deadline/no-module", "abstain " NO_MODULE,
          { "mute.local", .nss.lacks_module = true, .deadline_ms = 1000 } },

        { "undelivered/found", "abstain " SLOW, { "four.test", .expires_last = true } },
        { "undelivered/denied", "DOWN " NO_HOST, { "none.test", .expires_last = true } },
        { "undelivered/no-mdns", "DOWN " NO_MDNS,
          { "none.local", .nss.lacks_mdns = true, .expires_last = true } },
        { "undelivered/found-without-mdns", "abstain " SLOW,
          { "four.local", .first.n_lost = 2, .nss.lacks_mdns = true, .expires_last = true } },
        { "undelivered/found-without-module", "abstain " NO_MODULE,
          { "four.local", .first.n_lost = 2, .nss.lacks_module = true, .expires_last = true } },
};
/* clang-format on */

static void test_row(const void *userdata) {
        const Row *row = userdata;
        g_autofree char *outcome = play(&row->scene);

        g_assert_cmpstr(outcome, ==, row->outcome);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_set_nonfatal_assertions();
        g_unsetenv("LOCALDOMAIN");
        g_unsetenv("RES_OPTIONS");
        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
                g_autofree char *path = g_strconcat("/net/lookup-outcomes/", rows[i].name, NULL);

                g_test_add_data_func(path, &rows[i], test_row);
        }
        return g_test_run();
}
