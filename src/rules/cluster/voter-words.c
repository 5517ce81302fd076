/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/voter-words.h"

#include <assert.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/short-list.h"
#include "cluster/each-host.h"
#include "cluster/secret-tries.h"

#define NAMES_SHOWN 5

static bool is_private(const Value *value, const Check *check, Earned earned) {
        return votes_are_earned(value) && (earned.privately != 0 || check_reach(value, check));
}

/* Borrows the names, and sorts them. mask: as Voters.mask */
static GPtrArray *list_names(const Value *value, uint64_t mask) {
        GPtrArray *names = g_ptr_array_new();

        for (size_t i = 0; i < value_n_voters(value); i++)
                if (voters_include((Voters){ .mask = mask }, (int) i))
                        g_ptr_array_add(names, (char *) value_node_name(value, value_voter(value, i)));
        g_ptr_array_sort(names, compare_strings_at);
        return names;
}

char **reached_only_from(const Value *value, const Check *check, Earned earned) {
        const Voters reached = voters_that_reach(value, check, earned);
        g_autoptr(GPtrArray) names = NULL;

        if (!is_private(value, check, earned) || reached.n == 0 || reached.n == value_n_voters(value))
                return NULL;
        names = list_names(value, reached.mask);
        g_ptr_array_add(names, NULL);
        return g_strdupv((char **) names->pdata);
}

bool node_is_outsider(const Value *value, const Check *check, Earned earned, const char *node_id) {
        assert(node_id);

        return is_private(value, check, earned) &&
               !voters_include(voters_that_reach(value, check, earned), value_voter_rank(value, node_id));
}

/* "alpha votes." or "alpha and bravo vote." Appends nothing without nodes. */
static void append_clause(
                GString *text, const Value *value, uint64_t mask, const char *of_one, const char *of_many) {
        g_autoptr(GPtrArray) names = list_names(value, mask);

        if (names->len == 0)
                return;
        g_string_append_c(text, ' ');
        short_list_append_prose(text, names, NAMES_SHOWN);
        g_string_append_printf(text, " %s.", names->len == 1 ? of_one : of_many);
}

static char *each_host_note(const Value *value, const Check *check, Earned earned) {
        const Reachers *reach = check_reach(value, check);
        const uint64_t hosts = voters_that_reach(value, check, earned).mask;
        const uint64_t voters = earned.nodes | (reach ? each_host_voters(value, reach).mask : 0);
        const uint64_t in_maintenance = nodes_to_mask(value, value_probers(value)->in_maintenance);
        GString *text = g_string_new("Each node probes its own host, so one host that fails is an outage.");

        append_clause(text, value, hosts & ~voters & ~in_maintenance, "is away", "are away");
        append_clause(text, value, hosts & ~voters & in_maintenance, "is in maintenance",
                        "are in maintenance");
        if (check_target_place(value, check) == PLACE_EVERY_HOST)
                append_clause(text, value, ~hosts, "votes once it can run the probe",
                                "vote once they can run the probe");
        else
                append_clause(text, value, ~hosts, "votes after its first pass",
                                "vote after their first pass");
        return g_string_free(text, /* free_segment= */ FALSE);
}

bool check_fences_nodes(const Value *value, const Check *check, Earned earned) {
        return is_private(value, check, earned) && check_exposes_secret(value, check) &&
               voters_that_reach(value, check, earned).n < value_n_voters(value);
}

static void append_private_note(GString *text, const Value *value, const Check *check, Earned earned) {
        const Reachers *reach = check_reach(value, check);
        const Voters reached = voters_that_reach(value, check, earned);
        const Voters present = voters_without_absent(value, reached);

        if (reached.n == 0) {
                g_string_append(text, "The target is private, and no node that has reached it is in the "
                                      "cluster. A node votes once it has reached the target.");
                return;
        }
        g_string_append(text, "The target is private, so only");
        append_clause(text, value, present.mask, "votes", "vote");
        append_clause(text, value, reached.mask & ~present.mask, "is away", "are away");
        if (reach && present.n < reached.n)
                append_clause(text, value, present.mask & nodes_to_mask(value, reach->contradicted),
                                "has failed while another node passed, so the nodes that are away still "
                                "count",
                                "have failed while another node passed, so the nodes that are away still "
                                "count");
        if (check_logs_in_first(check)) /* only the node itself knows how far its tries get */
                append_clause(text, value, ~reached.mask, "has not passed the check with its login",
                                "have not passed the check with their logins");
        else
                append_clause(text, value, ~reached.mask, "has not reached it", "have not reached it");
}

char *voters_note(const Value *value, const Check *check, Earned earned) {
        const Voters reached = voters_that_reach(value, check, earned);
        GString *text;

        if (!is_private(value, check, earned))
                return NULL;
        if (place_is_each_host(check_target_place(value, check)))
                return each_host_note(value, check, earned);
        if (voters_without_absent(value, reached).n == value_n_voters(value))
                return NULL;

        text = g_string_new(NULL);
        append_private_note(text, value, check, earned);
        if (check_fences_nodes(value, check, earned))
                g_string_append(text, " A node outside the voters' network does not try, because another "
                                      "machine at that address could get the check's secret. To let it, "
                                      "name the nodes of the check.");
        return g_string_free(text, /* free_segment= */ FALSE);
}
