/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A cluster whose hosts see different things at one target. The check is called "nas". */

#include <string.h>

#include "cluster.h"
#include "cluster/voter-words.h"
#include "cluster/voters.h"
#include "model/reason.h"

#define LAN "192.168.1.50"
#define INTERNET "198.51.100.7"
#define HOUR USEC_PER_HOUR
#define N_HOSTS G_N_ELEMENTS(cluster.hosts)

typedef enum Rounds { ROUNDS_ALL, ROUNDS_ODD, ROUNDS_EVEN } Rounds; /* a regular probe counts as even */

/* What a host gets for each target. All zero: it passes at an address of the LAN. */
typedef struct Sight {
        ObservationResult result;
        const char *address;
        ReasonKind kind;
        usec_t takes;
        NameScope name_scope;
        unsigned fails_every; /* so many of its probes are refused; 0: none */
        Rounds rounds;        /* in the other ones, it passes */
        usec_t certificate_end;
} Sight;
extern Sight sights[N_HOSTS];
extern unsigned n_probes[N_HOSTS]; /* that have passed their fence, if they had one */
extern unsigned lans[N_HOSTS];     /* hosts with the same number above 0 reach each other in their LAN */

extern const Sight at_home, outside, refused, no_such_name, on_the_internet, blocked;

void prepare(unsigned n_at_home); /* the first hosts are at home */
void begin(unsigned n, unsigned n_at_home);
/* For hosts whose probes take time. Returns whether the check was down meanwhile. */
bool play_slowly(usec_t lasts);
void add_check(const char *name, const char *fields);
void edit(const char *fields);
void join(unsigned i);
void restart_all(unsigned n);
const Check *find_check(const char *name);
char *list_voters(const char *name); /* "ab" for the nodes a and b */

#define assert_voters(expected)                                                                             \
        do {                                                                                                \
                g_autofree char *voters = list_voters("nas");                                               \
                g_assert_cmpstr(voters, ==, expected);                                                      \
        } while (false)

#define assert_note(expected)                                                                               \
        do {                                                                                                \
                g_autofree char *note = voters_note(cluster_value(), find_check("nas"), (Earned){});        \
                g_assert_cmpstr(note, ==, expected);                                                        \
        } while (false)

#define assert_mail_lacks(words)                                                                            \
        g_assert_null(strstr(((const Message *) cluster.mails->pdata[0])->body, words))
