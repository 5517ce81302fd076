/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The option parser. An array of Flag, terminated by an entry without name, drives parsing, help and the
 * request to the daemon.
 *
 * The forms are --name=value, --name value, -x value and -xvalue. A boolean needs no value. Options and
 * positional arguments ("words") can be mixed, and "--" ends the options. A repeated option replaces its
 * value, but extends a list. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <glib.h>

#include "base/cleanup.h"
#include "base/strtab.h"

typedef enum FlagType {
        FLAG_TEXT,
        FLAG_BOOL,   /* true/false, yes/no, on/off, 1/0 */
        FLAG_NUMBER, /* 0 … INT64_MAX */
        FLAG_LIST    /* repeated or separated by commas */
} FlagType;

typedef enum FlagBits {
        FLAG_REQUIRED = 1 << 0,
        FLAG_SECRET = 1 << 1,   /* hidden from the process list; prompted for if missing */
        FLAG_ALERTS = 1 << 2,   /* a list of alerts, each by ID or name */
        FLAG_OPTIONAL = 1 << 3, /* the value may be omitted; the text is then "" */
        FLAG_FILE = 1 << 4,     /* names a file, whose content becomes the value; "" stays empty */
        FLAG_REPEATED = 1 << 5, /* each use adds one entry to a list, or one line to a text */
        FLAG_ONCE = 1 << 6,     /* a second use is an error, instead of replacing the first */
        FLAG_BYTES = 1 << 7,    /* the value need not be UTF-8 */
        FLAG_NODES = 1 << 12,   /* a list of nodes, each by ID or name */
        FLAG_PASTED = 1 << 13,  /* the token of a new node, with any text around it */
} FlagBits;

typedef struct Flag {
        const char *name;  /* without "--" */
        const char *alias; /* also accepted, but not shown in help; NULL: none */
        char letter;       /* 0: none */
        FlagType type;
        unsigned bits;
        const char *value;    /* placeholder in help; NULL for a bool */
        const char *choices;  /* allowed values, at least two, separated by spaces; NULL: any */
        const StrTab *names;  /* allowed values from an enumeration */
        const char *standard; /* default, as text, for help: it is not sent */
        const char *field;    /* the member of the dictionary that is sent; NULL: not sent by itself */
        /* this flag names a file with the value of that flag, without its last line end; "-" is standard
         * input */
        const char *file_of;
        const char *stands_for; /* this flag names a credential that holds the value of that flag */
        const char *asked_with; /* a secret that is asked for when that flag was given */
        size_t max;             /* bytes of the text; 0: DETAIL_MAX_BYTES */
        const char *help;
} Flag;

/* By name or alias. If name is NULL, by letter. */
const Flag *flag_find(const Flag *flags, const char *name, char letter);
bool flag_allows(const Flag *flag, const char *value); /* true also if the flag has no choices */
char *flag_choices(const Flag *flag);                  /* separated by blanks, or NULL; caller frees */
/* the known word nearest to a mistyped one, or NULL; borrowed from words (NULL-terminated) */
const char *nearest_word(const char *const *words, const char *word);

typedef struct Arguments Arguments;

/* ---- lifecycle ---- */

Arguments *arguments_new(void);
Arguments *arguments_free(Arguments *arguments);
DEFINE_CLEANUP(Arguments, arguments_free);
/* Adds flags (borrowed). The first flag with a name wins. The long form of a refused flag is an error, but
 * its letter works. */
void arguments_accept(Arguments *arguments, const Flag *flags);
void arguments_refuse(Arguments *arguments, const Flag *flags);

/* For a first pass: skips the long options whose meaning may depend on a preset, with their values. */
void arguments_skip_unknown(Arguments *arguments);
bool arguments_have_skipped(const Arguments *arguments);

/* Reads argv (NULL-terminated), up to the first word with stop_at_word; ret_used: how many were read.
 * -EINVAL: wrong usage, with a sentence in reterr_text. */
int arguments_parse(Arguments *arguments, char *const *argv, bool stop_at_word, size_t *ret_used,
                char **reterr_text);
/* Sets a value from a file or a prompt. -EINVAL as above. */
int arguments_set(Arguments *arguments, const char *name, const char *text, char **reterr_text);

/* text: copied */
void arguments_prepend_word(Arguments *arguments, const char *text);
void arguments_replace_word(Arguments *arguments, size_t i, const char *text);
void arguments_replace_item(Arguments *arguments, const char *name, size_t i, const char *text);

/* ---- questions ---- */

/* The last long option whose value is followed by a word, which may be the rest of that value; or NULL. */
const Flag *arguments_split_option(const Arguments *arguments);
size_t arguments_n_words(const Arguments *arguments);
const char *arguments_word(const Arguments *arguments, size_t i); /* NULL past the end */
bool arguments_given(const Arguments *arguments, const char *name);
/* True if the command line ends with this secret option and no value. */
bool arguments_wants_value(const Arguments *arguments, const char *name);
const char *arguments_text(const Arguments *arguments, const char *name);  /* NULL when not given */
bool arguments_bool(const Arguments *arguments, const char *name);         /* false when not given */
uint64_t arguments_number(const Arguments *arguments, const char *name);   /* 0 when not given */
char *const *arguments_list(const Arguments *arguments, const char *name); /* NULL when not given */
/* the text of the option that has this letter, or NULL */
const char *arguments_text_by_letter(const Arguments *arguments, char letter);

/* Hides secret options and credentials in URLs from the process list. */
void argv_blank(char **argv, bool (*is_secret)(const char *name));
