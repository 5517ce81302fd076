/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which .Event UNSTABLE has in a template that does not name it. Such a template may end in either way:
 *
 *   {{if eq .Event "expiring"}}Renew it{{else if eq .Event "recovered"}}is fine{{else}}is in trouble{{end}}
 *   {{if eq .Event "down"}}is down{{else if eq .Event "expiring"}}needs attention{{else}}is fine{{end}}
 *
 * The first needs "unstable", which selects the last branch. The second needs "expiring", because its last
 * branch is that of RECOVERED. Trial runs tell them apart, in any language. */

#include "template/template.h"

/* variables: of the UNSTABLE. The trials take at most steps_max together. */
const char *unstable_event_for(const Template *template, const TemplateContext *variables, size_t steps_max);
