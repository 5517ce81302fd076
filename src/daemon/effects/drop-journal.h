/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Logs the first failed probe after a good one, with all that the probe has seen. Neither a flaky target nor
 * a mass outage may crowd other entries out of the journal, so each check and their sum have a budget. */

#include "model/observation.h"

typedef struct DropJournal DropJournal;

DropJournal *drop_journal_new(void);
DropJournal *drop_journal_free(DropJournal *journal);

void drop_journal_add(DropJournal *journal, const Check *check, const Observation *failed, usec_t now_usec);
void drop_journal_forget(DropJournal *journal, const char *check_id);
