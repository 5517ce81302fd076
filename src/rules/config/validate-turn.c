/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/validate-turn.h"

#include <errno.h>

#include "base/recurrence.h"
#include "base/text.h"
#include "config/validate.h"

static Diagnostic *turn_problem(const Alert *alert) {
        WeekTurn turn = {};
        const int r = turn_from_string(alert->turn, &turn);

        if (r == -ERANGE)
                return diagnostic_new_naming(&alert_type, "turn",
                                "out of range; use 2 to %u weeks after the slash, and one of these weeks "
                                "before it, as in 1/3, 2/3 and 3/3",
                                TURN_WEEKS_MAX);
        if (r < 0)
                return diagnostic_new_naming(&alert_type, "turn",
                                "not a turn; enter 1/2 for the first of each two weeks, or 2/2 for the "
                                "second");
        if (!text_is_set(alert->hours))
                return diagnostic_new_naming(&alert_type, "hours",
                                "missing; a turn needs the start of its periods, such as \"Mon 08:00 "
                                "UTC\", and their length in {hours_for=7d}");
        return nullptr;
}

int validate_turn(const Alert *alert, Diagnostic **reterr) {
        Diagnostic *problem = text_is_set(alert->turn) ? turn_problem(alert) : nullptr;

        return problem ? validate_refuse(reterr, problem) : 0;
}
