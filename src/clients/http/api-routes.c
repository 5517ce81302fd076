/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/api-routes.h"

#include <stddef.h>

const ApiRoute api_routes[] = {
        { "GET", "status", API_LIST, "ReadStatus", NULL, "StatusList", "listStatus",
                        "List the states of the checks that the token sees" },
        { "GET", "status", API_NAMED, "ReadStatus", NULL, "Status", "getStatus",
                        "Read the state of a check" },
        { "GET", "checks", API_LIST, "ReadChecks", NULL, "CheckList", "listChecks",
                        "List the settings of the owner's checks" },
        { "GET", "checks", API_NAMED, "ReadChecks", NULL, "Check", "getCheck",
                        "Read the settings of a check, without its secrets" },
        { "PUT", "checks", API_NAMED, "PutCheck", "Check", "Check", "putCheck",
                        "Add a check, or replace the settings that a token can set" },
        { "DELETE", "checks", API_NAMED, "RemoveCheck", NULL, NULL, "deleteCheck", "Remove a check" },
        { "GET", "maintenance", API_LIST, "ReadWindows", NULL, "WindowList", "listWindows",
                        "List the owner's maintenance windows" },
        { "GET", "maintenance", API_NAMED, "ReadWindows", NULL, "Window", "getWindow",
                        "Read a maintenance window" },
        { "PUT", "maintenance", API_NAMED, "PutWindow", "Window", "Window", "putWindow",
                        "Start a maintenance window, or count its duration from now" },
        { "DELETE", "maintenance", API_NAMED, "RemoveWindow", NULL, NULL, "deleteWindow",
                        "Remove a maintenance window" },
        { "POST", "acknowledge", 0, "Acknowledge", "Acknowledgement", "Names", "acknowledge",
                        "Acknowledge outages" },
        { "POST", "unacknowledge", 0, "Unacknowledge", "Selection", "Names", "unacknowledge",
                        "End acknowledgements" },
        { "POST", "wait", 0, "WaitForChecks", "Wait", "WaitResult", "wait",
                        "Wait until new probes show that the checks are up" },
        { "GET", "openapi.json", 0, NULL, NULL, "Description", "getDescription", "Read this description" },
        {},
};
