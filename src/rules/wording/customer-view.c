/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/customer-view.h"

#include "base/list.h"
#include "cluster/paths.h"
#include "model/document.h"
#include "model/item-note.h"
#include "model/level.h"
#include "model/proxy.h"
#include "model/reason.h"

/* The notes about the provider's own work. */
constexpr uint64_t INTERNAL_NOTES = NOTED(NOTED_ACKNOWLEDGED) | NOTED(NOTED_ACK_ENDED) |
                                    NOTED(NOTED_OPEN_NOTE) | NOTED(NOTED_CLOCKS_DISAGREE);

/* An abstention names a node's trouble, a credential, or the path of another customer. The circumstances of
 * a failure are the provider's too, as in "status 500 (on alpha)". */
GPtrArray *customer_view_reasons(const GPtrArray *reasons) {
        GPtrArray *shown = reasons_new();

        FOREACH (const Reason, reason, reasons) {
                Reason plain = *reason;

                if (reason->abstains)
                        continue;
                plain.hint = plain.addition = nullptr;
                g_ptr_array_add(shown, reason_copy(&plain));
        }
        return shown;
}

/* No cluster below LEVEL_2_1 has a customer. */
static void hide_reasons(NoticeItem *item) {
        g_autoptr(GPtrArray) all = nullptr;
        g_autoptr(GPtrArray) shown = nullptr;

        if (item->event == NOTICE_CANNOT_PROBE) {
                transition_set_text(item->transition, "the monitoring gets no result", LEVEL_2_1);
                return;
        }
        all = transition_reasons(item->transition);
        shown = customer_view_reasons(all);
        transition_set_reasons(item->transition, shown, LEVEL_2_1);
}

static void hide_settings(Check *check) {
        g_clear_pointer(&check->description, g_free);
        g_clear_pointer(&check->tags, g_strfreev);
        g_clear_pointer(&check->alert_ids, g_strfreev);
        g_clear_pointer(&check->suppress_alert_ids, g_strfreev);
}

static void hide_nodes(NoticeItem *item) {
        g_clear_pointer(&item->transition->node_id, g_free);
        g_clear_pointer(&item->transition->node_name, g_free);
        g_clear_pointer(&item->host, g_free);
        g_clear_pointer(&item->voter, g_free);
}

static void hide_acknowledgement(NoticeItem *item) {
        if (!item->by) /* then `until` has another meaning */
                return;
        g_clear_pointer(&item->by, g_free);
        g_clear_pointer(&item->reason, g_free);
        item->until = 0;
}

static void hide_notes(NoticeItem *item) {
        if (item_note_has(item, NOTED_OPEN_NOTE))
                g_clear_pointer(&item->noted->subject, g_free);
        if (item->noted)
                item->noted->flags &= ~INTERNAL_NOTES;
        item_note_add(item, NOTED_FOR_CUSTOMER); /* this also words the remaining flags again */
}

void customer_view_hide_former_check(const Alert *alert, const Check *check, NoticeItem *item) {
        const Check *last = item->transition->check;
        Check *told;

        if (!alert->customer || item->event != NOTICE_CLOSED || (check && alert_applies(alert, check)))
                return;
        if (!item->opening) /* its DOWN is from before it was a customer's */
                return;
        told = check_copy(&(Check){ .id = last->id,
                        .type = last->type,
                        .name = item->opening->name,
                        .target = item->opening->target });
        (void) check_free(item->transition->check);
        item->transition->check = told;
        if (check) { /* its reason and its state are another customer's */
                transition_set_text(item->transition, "", LEVEL_2_1);
                item_note_clear(item);
        }
}

static bool has_answer(const GPtrArray *reasons) {
        FOREACH (const Reason, reason, reasons)
                if (reason_says_more(reason, &(Reason){ .kind = REASON_CONNECTION_REFUSED }))
                        return true;
        return false;
}

static void hide_tunnel(const Value *value, const Check *check, Transition *transition) {
        g_autoptr(GPtrArray) reasons = transition_reasons(transition);
        const bool has_failed = list_length(reasons) > 0 && transition->to == CHECK_DOWN;

        if (path_is_tunnel(value, check)) {
                g_clear_pointer(&transition->check->target, g_free);
                if (has_failed)
                        transition_set_text(transition, "no connection to the site", LEVEL_2_1);
        } else if (has_failed && proxy_is_set(check->proxy) && !has_answer(reasons))
                transition_set_text(transition, "no good answer", LEVEL_2_1);
}

void customer_view_hide_tunnels(const Value *value, const Alert *alert, Notice *notice) {
        if (!alert->customer)
                return;

        FOREACH (NoticeItem, item, notice->items) {
                const Check *check = value_object(value, RECORD_CHECK, item->transition->check->id);

                if (check)
                        hide_tunnel(value, check, item->transition);
        }
}

void customer_view_apply(const Alert *alert, Notice *notice) {
        if (!alert->customer)
                return;

        g_clear_pointer(&notice->private_url, g_free);
        FOREACH (NoticeItem, item, notice->items) {
                hide_reasons(item);
                hide_settings(item->transition->check);
                hide_nodes(item);
                hide_acknowledgement(item);
                hide_notes(item);
        }
}
