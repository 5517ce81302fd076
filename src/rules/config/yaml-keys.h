/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether an error may name an unknown key of a YAML text. Between braces, a comma ends a value that lacks
 * quotes. So the rest of a secret can become a key:
 *
 *   {smtp_password: open, sesame: now}   "sesame" follows a secret
 *   {target: http://h/a,sesame: now}     "sesame" follows a comma without a space
 *   {type: tcp, retries: 3}              "retries" can be named */

#include "config/yaml-tree.h"

/* key: a node of the mapping, or NULL */
bool yaml_key_may_be_secret(const Tree *mapping, const Tree *key);
