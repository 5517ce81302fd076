/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/items.h"

#include "alerts/account.h"
#include "alerts/incidents.h"
#include "alerts/rules.h"
#include "base/text.h"
#include "model/phrases.h"
#include "wording/time-text.h"

static const char *why_closed(const Value *value, const Incident *incident) {
        static const char *const texts[] = {
                [INCIDENT_CERTIFICATE] = PHRASE_CERTIFICATE_CLOSED,
                [INCIDENT_ALERT] = "the failing alert was changed; no delivery has shown that it works",
                [INCIDENT_UNPROBED] =
                                "its state was unknown when the check was changed, disabled or removed",
                [INCIDENT_UNSTABLE] = "was unstable when the check was changed, disabled or removed",
        };
        const Alert *alert = value_object(value, RECORD_ALERT, incident->transition->check->id);

        if (incident->kind == INCIDENT_ALERT && (!alert || alert->disabled))
                return alert ? "the failing alert was disabled" : "the failing alert was removed";
        if (incident->kind == INCIDENT_CERTIFICATE && incident->transition->check->type == CHECK_DOMAIN)
                return PHRASE_REGISTRATION_CLOSED;
        return texts[incident->kind];
}

/* UNWATCHED may have waited, and must not be the last word about a check that has a state again. */
static char *present_note(const Value *value, const Check *check) {
        const CheckStatus *status =
                        check && !check->disabled ? value_object(value, RECORD_STATUS, check->id) : NULL;

        if (!status || status->state != CHECK_UP)
                return NULL;
        return g_strdup(PHRASE_UP_SINCE_CLOSED);
}

/* NULL: the check is up, or CANNOT PROBE says that its state is unknown. */
static const char *state_note(const Value *value, const Incident *incident, NoticeEvent event) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, incident->transition->check->id);

        if (!status || status->state == CHECK_UNKNOWN)
                return event == NOTICE_PROBED_AGAIN ? "has no result yet" : NULL;
        if (status->state != CHECK_DOWN)
                return NULL;
        return status->since > incident->since ? "now" PHRASE_COUNTS_AS_DOWN : "still" PHRASE_COUNTS_AS_DOWN;
}

/* NULL: it is the server's own. */
static char *expiring_note(const Value *value, const Incident *incident) {
        const Certificate *certificate =
                        value_object(value, RECORD_CERTIFICATE, incident->transition->check->id);

        if (!certificate || !text_is_set(certificate->name))
                return NULL;
        return g_strdup_printf("CA certificate \"%s\"", certificate->name);
}

static void note_wait(GString *note, Holds *holds, const Incident *incident, const Check *check,
                const Alert *alert, const IncidentAlert *sent) {
        const Wait wait = wait_find(holds, incident, check, alert, sent);
        g_autofree char *delay = plain_span_text(wait.delay);
        g_autofree char *total = full_span_text(account_balance(holds, incident).down);

        if (wait.delay > 0 && incident->reopened)
                g_string_append_printf(note, ", %s down in total", total);
        else if (wait.delay > 0)
                g_string_append_printf(note, ", " PHRASE_DUE_AFTER "%s", delay);
        if (holds_hours_start(holds, alert, holds->now) > MAX(wait.due, incident->transition->when))
                g_string_append(note, ", " PHRASE_OFF_HOURS);
        if (wait.delay > 0 && incident->ack_by && incident->ack_until == 0)
                g_string_append(note, ", " PHRASE_ACK_ENDED);
}

static char *make_note(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent, NoticeEvent event) {
        const Value *value = holds->value;
        g_autoptr(GString) note = g_string_new(NULL);

        if (event == NOTICE_REMINDER && sent->ack_ended)
                return g_strdup(PHRASE_ACK_ENDED);
        if (event == NOTICE_CLOSED && incident->kind == INCIDENT_OUTAGE)
                return present_note(value, check);
        if (event == NOTICE_CLOSED)
                return g_strdup(why_closed(value, incident));
        if (notice_event_is_about_probing(event))
                return g_strdup(state_note(value, incident, event));
        if (event == NOTICE_EXPIRING)
                return expiring_note(value, incident);
        if (event != NOTICE_DOWN)
                return NULL;
        if (sent->again)
                g_string_append(note, ", " PHRASE_AGAIN);
        if (check)
                note_wait(note, holds, incident, check, alert, sent);
        if (sent->maintenance)
                g_string_append(note, ", " PHRASE_MAINTENANCE);
        if (sent->behind)
                g_string_append_printf(note, ", " PHRASE_BEHIND "%s", sent->behind);
        if (incident->ack_until > 0)
                g_string_append_printf(note, ", acknowledged by %s", incident->ack_by ?: "");
        return note->len > 0 ? g_strdup(note->str + sizeof ", " - 1) : NULL;
}

static void note_sent(
                const Incident *incident, IncidentAlert *sent, NoticeEvent event, const Notice *notice) {
        bool is_first = !sent->knows;

        /* After a second message, a failure of the first no longer shows that the alert knows nothing. */
        g_free(sent->notice_id);
        sent->notice_id = is_first ? g_strdup(notice->id) : NULL;
        if (event == NOTICE_ACKNOWLEDGED) {
                sent->ack_begun = false;
                return;
        }
        sent->ack_ended = sent->repeat = sent->queued = false;
        sent->time_held = sent->held_from = 0;
        sent->last_at = notice->created;
        sent->knows = incident->phase == INCIDENT_OPEN;
        sent->again = sent->again || !sent->knows;
        if (event == rules_first_event(incident->kind))
                sent->down_at = notice->created;
}

/* Returns NoticeItem.thread. A notification that replaces one that never arrived begins a new thread. */
static char *join_thread(IncidentAlert *sent, const Notice *notice) {
        bool begins = !sent->again && (!sent->knows || sent->repeat);
        /* An older master sets only notice_id. */
        char *first = begins ? NULL : g_strdup(sent->thread ?: sent->notice_id);

        g_free(sent->thread);
        sent->thread = g_strdup(first ?: notice->id);
        return first;
}

static void describe_outages(const Holds *holds, NoticeItem *item, const Incident *incident) {
        const Balance balance = account_balance(holds, incident);
        usec_t changed = transition_began(incident->transition);

        item->changed = changed != item->since ? changed : 0;
        item->down = MAX(balance.down, 1);
        item->onset = incident_account(incident) ? incident->account->onset : ONSET_PROBE;
        item->unwatched = balance.unobserved.total > 0 ? unwatched_copy(&balance.unobserved) : NULL;
        if (item->event == NOTICE_RECOVERED && balance.planned >= USEC_PER_MINUTE) {
                g_autofree char *planned = full_span_text(balance.planned);

                item->note = g_strdup_printf("a further %s were planned maintenance", planned);
        }
        item->is_uncounted = !incident_is_counted(incident);
        if (item->is_uncounted)
                return;
        item->outages = incident->outages;
        item->time_up = incident->time_up;
        if (incident->phase != INCIDENT_OPEN) /* ACKNOWLEDGED can leave after the outage has ended */
                item->time_up = usec_add(item->time_up, usec_sub(item->transition->when, changed));
}

static NoticeItem *make_item(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                IncidentAlert *sent, NoticeEvent event, const Notice *notice) {
        NoticeItem *item = notice_item_new();

        item->event = event;
        item->wording = NOTICE_WORDING;
        item->thread = join_thread(sent, notice);
        item->incident = g_strdup(incident->id);
        item->since = incident->since;
        item->until = incident->expires;
        item->note = make_note(holds, incident, check, alert, sent, event);
        item->transition = transition_copy(incident->transition);
        item->transition->lead = 0;
        if (event == NOTICE_STABLE)
                item->transition->when = transition_began(incident->transition);
        if (check) { /* it may have been renamed */
                (void) check_free(item->transition->check);
                item->transition->check = check_for_message(check);
        }
        if (event == NOTICE_CLOSED)
                item->transition->to = CHECK_UNKNOWN;
        if ((item->note && event != NOTICE_PROBED_AGAIN) || event == NOTICE_REMINDER ||
                        event == NOTICE_ACKNOWLEDGED || event == NOTICE_EXPIRING)
                item->transition->when = notice->created;
        /* Durations are rounded down, but a warning that is seconds late must not say "13 days". */
        if (event == NOTICE_EXPIRING && item->until > notice->created)
                item->transition->when = usec_sub(notice->created,
                                USEC_PER_MINUTE - 1 - (item->until - notice->created - 1) % USEC_PER_MINUTE);
        if (incident->ack_until > 0 || event == NOTICE_ACKNOWLEDGED) {
                item->until = incident->ack_until;
                item->by = g_strdup(incident->ack_by);
                item->reason = g_strdup(incident->ack_reason);
        }
        if (incident->kind == INCIDENT_OUTAGE)
                describe_outages(holds, item, incident);
        note_sent(incident, sent, event, notice);
        return item;
}

/* The DOWN that the alert would have been sent when the check went down. */
static NoticeItem *make_late_down(Holds *holds, const Incident *incident, const Check *check,
                const Alert *alert, IncidentAlert *sent, const Notice *notice) {
        const PastDown *past = incident->past_down;
        Transition down = *incident->transition;
        Incident open = *incident;
        NoticeItem *item;

        down.from = past->number > 1 ? CHECK_UP : CHECK_UNKNOWN;
        down.to = CHECK_DOWN;
        down.number = past->number;
        down.when = past->when;
        down.ok = down.abstained = 0;
        down.not_ok = past->not_ok;
        down.detail = past->detail;
        down.reasons = past->reasons;
        open.phase = INCIDENT_OPEN;
        open.transition = &down;
        open.ack_until = 0;
        item = make_item(holds, &open, check, alert, sent, NOTICE_DOWN, notice);
        g_free(item->note);
        item->note = g_strconcat(incident->phase == INCIDENT_CLOSED ? PHRASE_THEN_CLOSED : "then up again",
                        down.check->type == CHECK_BEAT ? "" : "; delayed by a long queue", NULL);
        item->transition->when = incident->transition->when;
        item->down = MAX(account_balance(holds, incident).down, 1);
        return item;
}

NoticeItem *items_send(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                IncidentAlert *sent, NoticeEvent event, const Notice *notice) {
        if (event == NOTICE_DOWN && incident->phase != INCIDENT_OPEN)
                return make_late_down(holds, incident, check, alert, sent, notice);
        return make_item(holds, incident, check, alert, sent, event, notice);
}
