/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Filters and sorts the checks, and takes one page of them. The daemon runs this code for QueryChecks(). A
 * client runs it on rows that it has read, if one call cannot give the answer. */

#include "model/problem.h"
#include "problems/groups.h"

#define QUERY_SEARCH_MAX_BYTES 1024
#define QUERY_ALSO_MAX 200
#define QUERY_FOLDED_MAX 1000

typedef enum CheckOrder {
        ORDER_URGENCY,  /* check_compare_urgency() */
        ORDER_SEVERITY, /* by the worst problem, then by urgency; checks without a problem by name */
        ORDER_NAME,
        ORDER_RESPONSE, /* the slowest first */
        ORDER_TAG       /* by the first tag, and then as ORDER_SEVERITY; checks without a tag come last */
} CheckOrder;
DECLARE_STRTAB(check_order, CheckOrder);

/* An empty member excludes no check. */
typedef struct CheckQuery {
        char **tags;   /* checks without one of them are ignored, also by the counts */
        char **states; /* see check_has_state() */
        char *group;   /* a name of CheckGroup, "attention" or "maintenance" */
        char *search;  /* words that must all occur; "tag:NAME" requires that tag */
        CheckOrder sort;
        uint64_t offset;
        uint64_t limit;
        char **also;   /* IDs of checks that follow the page if they are not on it */
        char **folded; /* IDs of sections that take one place each, and list no checks */
        char *target;  /* with its keys, which clients cannot compare themselves; others are ignored too */
} CheckQuery;
DECLARE_OBJECT(CheckQuery, check_query);

bool check_query_knows_group(const CheckQuery *query);
bool check_query_covers(const CheckQuery *query, const Check *check); /* by its tags and target */

/* With ORDER_TAG, the checks that have the same first tag. The counts cover all of them, whatever the
 * states, the group, the search and the page are. */
typedef struct QuerySection {
        char *id;  /* "tag:NAME" or "untagged" */
        char *tag; /* NULL: untagged */
        bool is_folded;
        uint64_t offset; /* of its first place, which may be on an earlier page */
        uint64_t groups[GROUP_COUNT];
        uint64_t attention_or_late;
        Severity severity; /* the worst; a late server counts as a warning */
} QuerySection;
DECLARE_OBJECT(QuerySection, query_section);

/* Only the total, the places and the choice of sections depend on the states, the group and the search. */
typedef struct QueryCounts {
        uint64_t total;             /* of the matching checks on all pages */
        uint64_t attention;         /* checks with a warning or worse */
        uint64_t attention_or_late; /* the same, and late servers */
        uint64_t maintenance;       /* checks in a window */
        char **tags;                /* all that the checks have, sorted */
        uint64_t places;            /* like the total, but a folded section counts once */
        GPtrArray *sections;        /* of QuerySection: those on the page, in its order */
} QueryCounts;
DECLARE_OBJECT(QueryCounts, query_counts);

/* With a limit, its memory grows only with the end of the page and with the tags. */
typedef struct QueryRun QueryRun;
QueryRun *query_run_new(const CheckQuery *query); /* borrowed for the life of the run */
QueryRun *query_run_free(QueryRun *run);
DEFINE_CLEANUP(QueryRun, query_run_free);

/* Add each covered check, in the order of the configuration. item stands for it in the page, and is
 * borrowed. Of the reading, this needs what problems/of-checks.h needs. */
void query_run_add(QueryRun *run, const ClusterReading *reading, const CheckInfo *check, const void *item);
/* Returns the items of the page. The caller frees the array and the counts. */
GPtrArray *query_run_finish(QueryRun *run, QueryCounts **ret_counts);

/* All steps for the checks of a reading. The page borrows them. */
GPtrArray *check_query_run(const CheckQuery *query, const ClusterReading *reading, QueryCounts **ret_counts);
