/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The results of the methods of org.quptime1.Manager. api/methods.c lists the fields of each method. */

#include "api/history.h"
#include "api/measurements.h"
#include "api/trial.h"
#include "model/explanation.h"
#include "model/info.h"
#include "model/invitation.h"
#include "model/maintenance.h"
#include "model/page-data.h"
#include "model/page.h"
#include "model/preset.h"
#include "model/status-note.h"

/* A key that this node trusts. */
typedef struct TrustInfo {
        char *node_id;
        char *address;
        char *fingerprint;
        usec_t added_at;
} TrustInfo;
DECLARE_OBJECT(TrustInfo, trust_info);

/* One difference between two cluster configurations, for display. */
typedef struct DocumentChange {
        char *kind;   /* "added", "removed", "changed" */
        char *object; /* "check", "alert", "peer", "document" */
        char *id;
        char *name;
        char *field; /* only for "changed", like from and to; secrets are "***" */
        char *from;
        char *to;
        uint64_t dropped_notifications;
        uint64_t hash;                        /* difference_hash() */
        char **unused_tokens, **unused_pages; /* they remain, but select no check after this removal */
} DocumentChange;
DECLARE_OBJECT(DocumentChange, document_change);

typedef struct DocumentWarning {
        uint64_t line;
        uint64_t column;
        char *field;
        char *text;
        char *fact;            /* the text without commands and options */
        struct Remedy *remedy; /* may be REMEDY_NONE */
} DocumentWarning;
DECLARE_OBJECT(DocumentWarning, document_warning);
struct Diagnostic;
DocumentWarning *document_warning_of(const struct Diagnostic *diagnostic);

typedef struct Answer {
        char *id;
        uint64_t version; /* of the cluster configuration */
        char **detached_from;
        char **names; /* of checks, of the pages that show a note, or of nodes */
        char *text;   /* of the cluster configuration */
        /* of a node */
        char *node_id;
        char *fingerprint;
        char *name;
        char *advertise;
        char *directory;
        char *secret; /* only if it was generated */
        char *token;
        char *state;
        bool became_outbound_only;
        /* for beats */
        char **hosts;
        char *pin;
        /* lists */
        GPtrArray *checks; /* of CheckInfo */
        uint64_t total;    /* the number of all checks; the list is one page */
        GPtrArray *probes; /* of ProbeInfo */
        Counters *counters;
        struct Overview *summary;
        struct QueryCounts *counts;
        GPtrArray *peers;          /* of PeerInfo */
        GPtrArray *alerts;         /* of AlertInfo */
        GPtrArray *windows;        /* of MaintenanceInfo */
        GPtrArray *types;          /* of Preset */
        GPtrArray *public_checks;  /* of PublicCheck */
        GPtrArray *private_checks; /* of PrivateCheck */
        uint64_t pending;          /* the checks that are not measured yet */
        GPtrArray *cards;          /* of Card */
        GPtrArray *invitations;
        GPtrArray *tokens; /* of TokenInfo */
        struct TokenReply *reply;
        GPtrArray *entries;
        GPtrArray *findings;
        GPtrArray *results;     /* of TestResult */
        GPtrArray *differences; /* of DocumentChange */
        GPtrArray *warnings;
        GPtrArray *edited_fields; /* of EditedField */
        struct ErrorParts *error;
        Explanation *explanation;
        Trial *trial;
        bool up;
        GPtrArray *not_up; /* of NotUp */
        /* of the history */
        GPtrArray *report;         /* of ReportRow */
        GPtrArray *incidents;      /* of IncidentRow */
        GPtrArray *response_times; /* of ResponseTime */
        char *next_cursor;         /* empty: this is the last part */
        ReportRange *range;
        /* of status pages */
        GPtrArray *pages; /* of Page */
        GPtrArray *notes; /* of NoteInfo */
        PageData *page;
        struct PagePreview *preview;
        GPtrArray *previews; /* of PagePreview */
} Answer;
DECLARE_OBJECT(Answer, answer);

/* Takes a list out of the answer. The array then frees its elements; it is empty if there is no list. */
GPtrArray *answer_take(GPtrArray **list, GDestroyNotify free_element);
