/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The questions that clients ask of all status pages before a change. The answers come from the pages
 * themselves, so they cannot differ from what visitors will see. Nothing is stored. */

#include "archive/archive.h"

/* Answers with a PagePreview for each page whose headline the change would alter. targets: the change is
 * planned for each of these IDs or names; NULL or empty for an addition. */
void page_survey_change(Archive *archive, const Change *change, char *const *targets, Call *call);

/* Answers as page/sequel.h says, with notes and the names of checks. note: JSON, as for AddNote(). */
void page_survey_note(Archive *archive, const char *note, Call *call);

/* Answers with a PublicCheck for each check that affects a page. */
void page_survey_checks(const LocalNode *local, Call *call);
