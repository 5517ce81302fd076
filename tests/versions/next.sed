# SPDX-License-Identifier: LGPL-2.1-or-later
# Makes a "next version". It has working features under names that this version does not know.
s/FIELD\((Check), (slower_than),/FIELD_AS("next_\2", \1, \2,/
s/FIELD\((Alert), (remind),/FIELD_AS("next_\2", \1, \2,/
s/FIELD\((Document|ClusterMeta), (election_timeout),/FIELD_AS("next_\2", \1, \2,/
s/FIELD\((CheckStatus), (decided_term),/FIELD_AS("next_\2", \1, \2,/
s/"(tcp|smtp|postgres|period|ACKNOWLEDGED)"/"next-\1"/g
