/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The masker for URLs in every output. A key is a segment of the path or a value of the query that looks
 * like a token, or whose parameter is named like a key:
 *
 *   https://a.example/items?key=abc&id=Zq83hVt0pLx29WmK&page=2
 *   https://a.example/items?key=***&id=***&page=2
 *
 * That is a guess, so it decides only what is shown. Masking twice changes nothing. The caller frees each
 * result. */

#include <stdbool.h>

#define URL_MASK "***"

/* one URL, whose login stays as it is */
char *url_mask_keys(const char *url);
char **url_keys(const char *url); /* the keys themselves, in their order */
bool url_has_masked_key(const char *url);
/* Gives each "***" the stored key of the same parameter, or the one at the same place among the keys of the
 * path. It does not compare the servers. -ENOKEY: there is no such key, or the result would show it. */
int url_restore_keys(const char *masked, const char *stored, char **ret);

/* the URLs within a text or a command, also relative ones with a query */
char *text_mask_keys(const char *text);
bool text_has_masked_key(const char *text);
char **text_keys(const char *text);
/* Masks their logins too, even if the text was cut within a URL. Accepts NULL. */
char *text_mask_urls(const char *text);

/* Masks these keys wherever a server or a program has repeated them. */
char *text_mask_echoes(const char *text, char *const *keys);
