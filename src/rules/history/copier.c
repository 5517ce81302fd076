/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/copier.h"

#include <string.h>

#include "base/hash.h"
#include "history/entries.h"
#include "history/numbers.h"

#define STORE_AGAIN_MAX_USEC USEC_PER_MINUTE
#define ANSWER_USEC (10 * USEC_PER_SEC)
#define ANSWER_MAX_USEC (5 * USEC_PER_MINUTE) /* while bytes arrive */
#define SEARCH_AGAIN_MAX_USEC USEC_PER_HOUR

static const Field history_answer_fields[] = {
        FIELD(HistoryAnswer, first, FIELD_UINT),
        FIELD(HistoryAnswer, last, FIELD_UINT),
        FIELD(HistoryAnswer, entries, FIELD_LIST, .object = &history_text_type, .max = HISTORY_READ_MAX),
};
const ObjectType history_answer_type = OBJECT_TYPE(HistoryAnswer, "answer", history_answer_fields);

/* A search asks each peer in turn for all missing numbers. */
typedef struct Search {
        GHashTable *tried;  /* IDs of the peers that it has finished with */
        char *peer;         /* the current one, or NULL */
        uint64_t top;       /* that peer has nothing more above this number */
        HistoryRange asked; /* {0, 0}: no answer is awaited */
        usec_t asked_at;
        usec_t at;         /* the deadline of the answer, or the start of the next search; 0: none */
        usec_t pause;      /* before the next search */
        HistoryRange hole; /* the newest one when the last search ended */
        uint64_t first;    /* History.first at that time */
        uint64_t offers;   /* sum_offers() when it was last looked at */
} Search;

struct Copier {
        GArray *held; /* history/numbers.h; NULL: the file is not open */
        /* The file has compared the entries of the values up to this number. It may have other entries under
         * greater numbers, because a recovery can use numbers again. */
        uint64_t compared;
        uint64_t expired; /* the last HistoryStore.first */

        GPtrArray *fetched; /* of Record, not yet stored */
        GArray *storing;    /* the numbers of the write under way, or NULL */
        uint64_t storing_compared, storing_expired;
        usec_t store_at; /* after a failure; otherwise 0 */
        usec_t store_pause;

        Search search;
};

static GPtrArray *new_records(void) {
        return g_ptr_array_new_with_free_func(record_unref_item);
}

static uint64_t number_of(const Record *record) {
        return ((const HistoryEntry *) record->object)->number;
}

static usec_t longer_pause(usec_t pause, usec_t max) {
        return CLAMP(2 * pause, USEC_PER_SEC, max);
}

Copier *copier_new(void) {
        Copier *copier = g_new0(Copier, 1);

        copier->fetched = new_records();
        copier->search.tried = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        return copier;
}

Copier *copier_free(Copier *copier) {
        if (!copier)
                return NULL;

        g_clear_pointer(&copier->held, g_array_unref);
        g_clear_pointer(&copier->storing, g_array_unref);
        g_ptr_array_unref(copier->fetched);
        g_hash_table_unref(copier->search.tried);
        g_free(copier->search.peer);
        g_free(copier);
        return NULL;
}

/* ---- storing ---- */

/* If a search is under way, it goes on. */
static void search_soon(Search *search) {
        search->pause = 0;
        if (!search->peer)
                search->at = 0;
}

void copier_opened(Copier *copier, const HistoryRange *held, size_t n) {
        g_clear_pointer(&copier->held, g_array_unref);
        copier->held = numbers_new();
        for (size_t i = 0; i < n; i++)
                numbers_add(copier->held, held[i]);

        /* A write under way may have gone to the previous file. */
        if (copier->storing)
                g_array_set_size(copier->storing, 0);
        copier->compared = copier->storing_compared = 0;
        search_soon(&copier->search);
}

bool copier_take_store(Copier *copier, const Value *value, usec_t now, HistoryStore *ret) {
        const History *history = value_history(value);
        size_t n, i;
        Record *const *records = value_slice(value, RECORD_ENTRY, &n);
        uint64_t expired;

        if (!history || !copier->held || copier->storing || now < copier->store_at)
                return false;

        copier->store_at = 0;
        expired = history_is_full(history) ? history->first : 0;
        i = n;
        while (i > 0 && number_of(records[i - 1]) > copier->compared)
                i--;
        if (i == n && copier->fetched->len == 0 && expired == copier->expired)
                return false;

        *ret = (HistoryStore){ .entries = copier->fetched, .first = expired };
        copier->fetched = new_records();
        for (; i < n; i++)
                g_ptr_array_add(ret->entries, record_ref(records[i]));

        copier->storing = numbers_new();
        FOREACH (const Record, record, ret->entries)
                numbers_add(copier->storing, (HistoryRange){ number_of(record), number_of(record) });
        copier->storing_compared = history->next - 1;
        copier->storing_expired = expired;
        return true;
}

void copier_stored(Copier *copier, int error, usec_t now) {
        g_autoptr(GArray) numbers = g_steal_pointer(&copier->storing);

        if (!numbers)
                return;
        if (error < 0) {
                copier->store_pause = longer_pause(copier->store_pause, STORE_AGAIN_MAX_USEC);
                copier->store_at = now + copier->store_pause;
                search_soon(&copier->search);
                return;
        }

        for (unsigned i = 0; i < numbers->len; i++)
                numbers_add(copier->held, g_array_index(numbers, HistoryRange, i));
        copier->compared = copier->storing_compared;
        copier->expired = copier->storing_expired;
        copier->store_pause = 0;
}

/* The file counts up to this number. */
static uint64_t last_trusted(const Copier *copier, const Value *value) {
        return MAX(copier->compared, MAX(entries_oldest(value), 1) - 1);
}

void copier_tell(const Copier *copier, const Value *value, HistoryStanding *standing) {
        const History *history = value_history(value);

        if (!copier->held)
                return;

        standing->stores = copier->store_pause == 0;
        numbers_describe(copier->held,
                        (HistoryRange){ history ? history->first : 0, last_trusted(copier, value) },
                        standing);
}

HistoryRange copier_offer(const Copier *copier, const Value *value, HistoryRange wanted) {
        HistoryRange range = {};

        if (copier->held)
                range = numbers_newest(copier->held, MIN(wanted.last, last_trusted(copier, value)));
        range.first = MAX(range.first, wanted.first);
        return range.last > 0 && range.first <= range.last ? range : (HistoryRange){};
}

/* ---- fetching ---- */

/* The entries that have left the cluster state. */
static HistoryRange past_of(const Value *value) {
        return (HistoryRange){ value_history(value)->first, MAX(entries_oldest(value), 1) - 1 };
}

static void finish_peer(Search *search) {
        (void) g_hash_table_add(search->tried, TAKE_PTR(search->peer));
        search->asked = (HistoryRange){};
        search->at = 0;
}

void copier_connected(Copier *copier, const char *node_id) {
        Search *search = &copier->search;

        if (g_strcmp0(search->peer, node_id) == 0) /* the request or its answer may be lost */
                finish_peer(search);
        (void) g_hash_table_remove(search->tried, node_id);
        search_soon(search);
}

void copier_transferring(Copier *copier, const char *node_id, usec_t now) {
        Search *search = &copier->search;

        if (search->asked.last > 0 && g_strcmp0(search->peer, node_id) == 0)
                search->at = MIN(now + ANSWER_USEC, search->asked_at + ANSWER_MAX_USEC);
}

/* The master comes last, because its answers would share a connection with its commits. */
static const char *next_peer(
                const Copier *copier, const Value *value, const Consensus *consensus, usec_t now) {
        const char *master = NULL;
        size_t n;
        Record *const *peers = value_slice(value, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++) {
                const char *id = peers[i]->id;
                const Heartbeat *said = consensus_heartbeat(consensus, now, id, NULL);

                if (!said || !said->history || said->history->last == 0 ||
                                g_hash_table_contains(copier->search.tried, id))
                        continue;
                if (strcmp(id, consensus_leader(consensus)) != 0)
                        return id;
                master = id;
        }
        return master;
}

/* It changes when a peer gains older entries, as by an import. */
static uint64_t sum_offers(const Value *value, const Consensus *consensus, usec_t now) {
        uint64_t sum = 0;
        size_t n;
        Record *const *peers = value_slice(value, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++) {
                const Heartbeat *said = consensus_heartbeat(consensus, now, peers[i]->id, NULL);

                if (said && said->history)
                        sum += hash_mix(said->history->first) + said->history->earlier;
        }
        return sum;
}

static void end_search(Search *search, const Value *value, HistoryRange hole, usec_t now) {
        g_hash_table_remove_all(search->tried);
        g_clear_pointer(&search->peer, g_free);
        search->asked = (HistoryRange){};
        search->hole = hole;
        search->first = value_history(value)->first;
        search->pause = hole.last > 0 ? longer_pause(search->pause, SEARCH_AGAIN_MAX_USEC) : 0;
        search->at = hole.last > 0 ? now + search->pause : 0;
}

/* Moves on until a peer may have a missing number. {0, 0}: no peer is left. */
static HistoryRange next_request(
                Copier *copier, const Value *value, const Consensus *consensus, usec_t now) {
        Search *search = &copier->search;

        for (;;) {
                HistoryRange within = past_of(value), hole;

                if (!search->peer) {
                        search->peer = g_strdup(next_peer(copier, value, consensus, now));
                        search->top = within.last;
                }
                if (!search->peer)
                        return (HistoryRange){};

                within.last = MIN(within.last, search->top);
                hole = numbers_newest_hole(copier->held, within);
                if (hole.last > 0)
                        return hole;
                finish_peer(search);
        }
}

bool copier_take_fetch(Copier *copier, const Value *value, const Consensus *consensus, usec_t now,
                const char **ret_node, HistoryRange *ret_range) {
        Search *search = &copier->search;
        HistoryRange hole;
        uint64_t offers;

        if (search->asked.last > 0 && now >= search->at)
                finish_peer(search);
        if (now >= search->at)
                search->at = 0;
        if (!value_history(value) || !copier->held || search->asked.last > 0 || copier->fetched->len > 0 ||
                        copier->storing || copier->store_at > 0)
                return false;

        hole = numbers_newest_hole(copier->held, past_of(value));
        if (hole.last == 0) {
                end_search(search, value, hole, now);
                return false;
        }
        if (!search->peer && (hole.last > search->hole.last || value_history(value)->first < search->first))
                search_soon(search);
        offers = sum_offers(value, consensus, now);
        if (offers != search->offers)
                search_soon(search);
        search->offers = offers;
        if (search->at > 0)
                return false;

        search->asked = next_request(copier, value, consensus, now);
        if (search->asked.last == 0) {
                end_search(search, value, hole, now);
                return false;
        }
        search->asked_at = now;
        search->at = now + ANSWER_USEC;
        *ret_node = search->peer;
        *ret_range = search->asked;
        return true;
}

static int decode_entries(const HistoryAnswer *answer, GPtrArray *records, char **reterr_text) {
        FOREACH (const HistoryText, text, answer->entries) {
                g_autofree char *id = history_entry_id(text->number);
                Record *record;
                int r;

                r = record_decode(RECORD_ENTRY, id, text->body ?: "", strlen(text->body ?: ""), &record,
                                reterr_text);
                if (r < 0)
                        return r;
                g_ptr_array_add(records, record);
        }
        return 0;
}

int copier_answered(Copier *copier, const Value *value, const char *from, const HistoryAnswer *answer,
                char **reterr_text) {
        g_autoptr(GPtrArray) records = new_records();
        Search *search = &copier->search;
        bool is_awaited = g_strcmp0(search->peer, from) == 0 && search->asked.last > 0 &&
                          search->asked.first == answer->first && search->asked.last == answer->last;
        uint64_t least = UINT64_MAX;
        HistoryRange past;
        int r;

        /* On a slow link every answer may be late, so a late one is taken if no other is waiting. */
        if (!value_history(value) || !copier->held || (!is_awaited && copier->fetched->len > 0))
                return 0;
        r = decode_entries(answer, records, reterr_text);
        if (r < 0)
                return r;

        past = past_of(value);
        FOREACH (Record, record, records) {
                uint64_t number = number_of(record);

                least = MIN(least, number);
                if (number < past.first || number > past.last || numbers_has(copier->held, number))
                        continue;
                g_ptr_array_add(copier->fetched, record_ref(record));
                search->pause = 0;
        }
        if (is_awaited) {
                search->top = (least >= answer->first && least <= answer->last ? least : answer->first) - 1;
                search->asked = (HistoryRange){};
                search->at = 0;
        }
        return 0;
}

usec_t copier_deadline(const Copier *copier) {
        return MIN(copier->store_at ?: USEC_INFINITY, copier->search.at ?: USEC_INFINITY);
}
