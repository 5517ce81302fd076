/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A DNS reply: its question, its addresses, and the records for a dns check. The same bytes as resolv.conf
 * and as hosts. */
#include "model/dns-answer.h"
#include "net/dns-config.h"
#include "net/dns-message.h"
#include "net/hosts.h"
#include "probes/dns-reply.h"
#include "promise.h"

static void read_records(const uint8_t *data, size_t size, const char *type) {
        Check check = { .dns_record = (char *) type };
        g_autofree char *plain = dns_reply_mismatch(&check, data, size), *any = NULL, *some = NULL;

        check.dns_exact = true;
        check.dns_answers = (char *[]){ (char *) "*", NULL };
        any = dns_reply_mismatch(&check, data, size);
        PROMISE(g_strcmp0(plain, any) == 0);
        check.dns_answers[0] = (char *) "1*a*.";
        some = dns_reply_mismatch(&check, data, size);
        PROMISE(some || !plain);
}

/* The same bytes, as what a user has entered. */
static void read_answer(const uint8_t *data, size_t size, const DnsRecordType *type) {
        g_autofree char *text = g_strndup((const char *) data, size);

        (void) dns_name_is_valid(text);
        (void) dns_answer_is_possible(type, text);
        PROMISE(dns_answer_matches(type, text, text));
}

static void ask_again(const DnsMessage *question) {
        uint8_t packet[DNS_QUERY_MAX_BYTES];
        int n = dns_query_build(question->name, question->type, 1, packet);
        DnsMessage again;

        if (n < 0)
                return;
        packet[2] |= 0x80; /* a response */
        PROMISE(dns_reply_is_for(packet, (size_t) n, packet, (size_t) n));
        PROMISE(dns_message_parse(packet, (size_t) n, &again) == 0);
        PROMISE(strcmp(again.name, question->name) == 0 && again.type == question->type);
}

static void read_files(const uint8_t *data, size_t size) {
        g_autofree char *text = g_strndup((const char *) data, size);
        _cleanup_(dns_config_freep) DnsConfig *config = g_new0(DnsConfig, 1);
        FILE *file = fmemopen(text, strlen(text) + 1, "r");
        Address addresses[ADDRESSES_MAX];
        g_auto(GStrv) names = NULL;

        dns_config_parse(config, text);
        names = dns_config_candidates(config, "db");
        PROMISE(config->n_servers > 0 && g_strv_contains((const char **) names, "db"));
        PROMISE(hosts_search(file, "db", AF_UNSPEC, addresses) <= ADDRESSES_MAX);
        (void) fclose(file);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        DnsMessage question;

        for (int i = 0; size > 0 && (size_t) i < dns_record_table.n; i++) {
                read_records(data, size, strtab_to_string(&dns_record_table, i));
                read_answer(data, size, dns_record_type(strtab_to_string(&dns_record_table, i)));
        }
        if (size > 0)
                read_files(data, size);
        memset(&question, 'x', sizeof(question));
        if (dns_message_parse(data, size, &question) < 0) {
                PROMISE(question.name[0] == 'x'); /* all or nothing */
                return 0;
        }
        PROMISE(memchr(question.name, 0, sizeof(question.name)) && question.rcode < 16);
        for (const char *p = question.name; *p; p++)
                PROMISE(!g_ascii_isupper(*p));
        PROMISE(!question.has_answer || !question.is_malformed);
        PROMISE(question.n_addresses == 0 || question.has_answer);
        ask_again(&question);
        return 0;
}
