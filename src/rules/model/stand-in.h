/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Field.stand_in for the fields of a Check that take more values than in an earlier release. */

char *stand_in_target(const void *check);
char *stand_in_dns_record(const void *check);
char *stand_in_dns_answers(const void *check);
char *stand_in_resolvers(const void *check);
char *stand_in_json_comparisons(const void *check);
