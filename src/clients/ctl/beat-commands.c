/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/beat-commands.h"

#include <glib.h>
#include <string.h>

#include "base/text.h"
#include "display/text.h"
#include "model/beat.h"

/* The retries last 5 minutes, to outlast a reboot. */
#define RETRIES "30"
#define RETRY_DELAY_SEC "10"
#define LINE_URLS_MAX 3U /* cron takes commands of up to 1,000 bytes, including the job */
#define FILE_NAME_MAX_BYTES 64
#define FILE_NAME_WORDS_MAX_BYTES 40
#define FILE_NAME_HASH_DIGITS 6
#define SERVER_DIR "/etc/quptime-beat"

/* With a pin, the same port takes TLS. */
static void append_url(GString *command, const char *url, const char *pin) {
        g_autofree char *used = pin ? g_strconcat("https", url + strlen("http"), NULL) : g_strdup(url);
        g_autofree char *shown = text_escape(used), *word = g_shell_quote(shown);

        g_string_append_printf(command, " %s", word);
}

/* curl's own retries would stay with a dead node. Before 7.71, it cannot retry "no route to host" at all. */
char *beat_command_with_curl(char *const *urls, const char *pin) {
        const unsigned n_urls = MIN(g_strv_length((char **) urls), LINE_URLS_MAX);
        GString *command = g_string_new("(s=$?; for try in $(seq " RETRIES "); do for url in");

        for (unsigned i = 0; i < n_urls; i++)
                append_url(command, urls[i], pin);
        /* cron takes % for a line break. The shell removes the backslash too, but only outside of quotes. */
        (void) g_string_replace(command, "%", "'\\%'", /* limit= */ 0);

        g_string_append(command, "; do curl -fsS -m 15");
        if (pin) { /* it replaces the certificate authority */
                g_autofree char *shown = text_escape(pin), *word = g_shell_quote(shown);

                g_string_append_printf(command, " -k --pinnedpubkey %s", word);
        }
        if (n_urls > 1)
                g_string_append_printf(command, " -H " BEAT_HEADER_KNOWN_NODES ":%u", n_urls);
        g_string_append(command, " -o /dev/null \"$url/$s\" && exit; done; "
                                 "sleep " RETRY_DELAY_SEC "; done; exit 1)");
        return g_string_free(command, /* free_segment= */ FALSE);
}

/* The pin is a comment. As a fragment, it would swallow an appended "/$?". */
char *beat_url_file(char *const *urls, const char *pin) {
        GString *lines = g_string_new(NULL);

        if (pin) {
                g_autofree char *shown = text_escape(pin);

                g_string_append_printf(lines, "# pin %s\n", shown);
        }
        for (; *urls; urls++) {
                g_autofree char *shown = text_escape(*urls);

                g_string_append_printf(lines, "%s\n", shown);
        }
        return g_string_free(lines, /* free_segment= */ FALSE);
}

/* A here-document keeps the token out of the process list. */
char *beat_command_to_save(const char *path, char *const *urls, const char *pin) {
        g_autofree char *file = beat_url_file(urls, pin);

        return g_strconcat("(umask 077 && cat >", path, ") <<'END'\n", file, "END\n", NULL);
}

const char *beat_script_test(const char *pin) {
        static const char warn_of_older_script[] =
                        "grep -qs pinnedpubkey \"$(command -v quptime-beat)\" ||\n"
                        "    echo 'Warning: Install the current quptime-beat. An older one does not "
                        "encrypt.' >&2\n";

        return pin ? warn_of_older_script : "";
}

char *beat_commands_for_server(char *const *urls, const char *pin) {
        g_autofree char *save = beat_command_to_save(SERVER_DIR "/host.url", urls, pin);

        return g_strconcat("mkdir -p " SERVER_DIR " && ", save, beat_script_test(pin),
                        "quptime-beat host --test; systemctl enable --now quptime-beat.timer\n", NULL);
}

/* "Anna's Büro" becomes "anna-s-buro-", and a name without Latin letters or digits becomes "job-". */
static GString *words_of_name(const char *name) {
        g_autofree char *ascii = g_str_to_ascii(name, "C");
        GString *words = g_string_new(NULL);

        for (const char *c = ascii; *c && words->len < FILE_NAME_WORDS_MAX_BYTES; c++)
                if (g_ascii_isalnum(*c))
                        g_string_append_c(words, g_ascii_tolower(*c));
                else if (words->len > 0 && !g_str_has_suffix(words->str, "-"))
                        g_string_append_c(words, '-');

        if (words->len == 0)
                g_string_append(words, "job");
        return g_str_has_suffix(words->str, "-") ? words : g_string_append_c(words, '-');
}

/* The jobs "db backup" and "DB backup" have the same words, so a few digits keep their files apart. These
 * are a hash, because IDs from a file may all begin alike. */
char *beat_name_for_job(const char *name, const char *id) {
        const size_t n_plain = strspn(name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-");
        const bool is_plain = !name[n_plain] && n_plain <= FILE_NAME_MAX_BYTES;
        g_autofree char *hash = NULL;

        if (is_plain)
                return g_strdup(name);
        hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, id, /* length= */ -1);
        return g_string_free(g_string_append_len(words_of_name(name), hash, FILE_NAME_HASH_DIGITS),
                        /* free_segment= */ FALSE);
}
