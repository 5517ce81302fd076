// SPDX-License-Identifier: LGPL-2.1-or-later
// Runs before main.js, so that the host answers while the browser loads the views and forms.

import { watchAccess } from "./access.js";
import { keepReading, redraw } from "./live.js";
import { followTheme } from "./ui/theme.js";

followTheme();
keepReading();
export const accessIsKnown = watchAccess(redraw);
