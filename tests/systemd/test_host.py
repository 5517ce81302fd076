# SPDX-License-Identifier: LGPL-2.1-or-later
"""Several files on one bed. The last one switches a node off."""

import bed
import test_cron_lines
import test_findings
import test_logins
import test_programs
import test_targets
import test_units

if __name__ == "__main__":
    bed.harness.need("apprise", "/usr/lib/nagios/plugins/check_curl")
    bed.main_of({**vars(test_cron_lines), **vars(test_findings), **vars(test_logins),
                 **vars(test_programs), **vars(test_units), **vars(test_targets)})
