/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The plays with customers. An alert is a customer's for all its life, so its ID says that. */

#include "sim.h"

constexpr unsigned CUSTOMERS_AT_FIRST = 2;
constexpr char CUSTOMER_ID_PREFIX[] = "customer-";
constexpr char INTERNAL_DESCRIPTION[] = "see the runbook";
constexpr char INTERNAL_LINK[] = "https://admin.example";

[[nodiscard]] static inline bool is_customer_id(const char *alert_id) {
        return g_str_has_prefix(alert_id, CUSTOMER_ID_PREFIX);
}

/* customers.c */
/* Adds the first customers, and a check that depends on another customer's. */
[[nodiscard]] Value *customers_furnish(Sim *sim, Value *value_consumed);
void customers_furnish_check(Sim *sim, Check *check);
[[nodiscard]] Alert *customers_some_alert(Sim *sim); /* operators_alert(), which may be a customer's */

/* oracle-customers.c */
[[nodiscard]] bool customers_may_get(const NoticeItem *item);
void customers_accept(Sim *sim, const SimAttempt *attempt);
void customers_compare(Sim *sim, const Value *value); /* after each commit */
