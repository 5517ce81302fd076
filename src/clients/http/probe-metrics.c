/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/probe-metrics.h"

#include <gio/gio.h>
#include <string.h>

#include "base/text.h"
#include "http/exposition.h"
#include "model/kinds.h"

typedef struct Subject {
        const CheckInfo *check;
        const ProbeInfo *probe; /* NULL: this node has no result */
        char *labels;
} Subject;

static void append_phase(GString *text, Series series, const char *phase, usec_t duration) {
        g_autofree char *more = exposition_labels("phase", phase, NULL);

        series.more = more;
        exposition_seconds(text, series, duration);
}

static void success(GString *text, Series series, const Subject *subject) {
        const CheckInfo *check = subject->check;

        if (check->stale_since == 0 && (check->state == CHECK_UP || check->state == CHECK_DOWN))
                exposition_number(text, series, check->state == CHECK_UP);
}

static void timeout(GString *text, Series series, const Subject *subject) {
        exposition_seconds(text, series, check_timeout(&subject->check->check));
}

static void vote(GString *text, Series series, const Subject *subject) {
        exposition_number(text, series, subject->probe->ok);
}

static void timestamp(GString *text, Series series, const Subject *subject) {
        exposition_instant(text, series, subject->probe->at);
}

static void duration(GString *text, Series series, const Subject *subject) {
        exposition_seconds(text, series, subject->probe->total);
}

static void lookup_time(GString *text, Series series, const Subject *subject) {
        exposition_seconds(text, series, subject->probe->resolve);
}

/* The text may have a port and a zone. NULL: the probe used no address. */
static GInetAddress *address_of(const ProbeInfo *probe) {
        const char *text = probe->address ?: "";
        const bool is_ipv6 = strchr(text, ':') != strrchr(text, ':');
        const char *start = text + (*text == '[');
        g_autofree char *host = g_strndup(start, strcspn(start, is_ipv6 ? "%]" : ":"));

        return g_inet_address_new_from_string(host);
}

static void ip_protocol(GString *text, Series series, const Subject *subject) {
        g_autoptr(GInetAddress) address = address_of(subject->probe);

        if (address)
                exposition_number(text, series,
                                g_inet_address_get_family(address) == G_SOCKET_FAMILY_IPV6 ? 6 : 4);
}

/* 32 bits of FNV-1a, so the value stays the same when quptime replaces blackbox_exporter. */
static void ip_hash(GString *text, Series series, const Subject *subject) {
        g_autoptr(GInetAddress) address = address_of(subject->probe);
        uint32_t hash = 2166136261U;

        if (!address)
                return;
        for (size_t i = 0; i < g_inet_address_get_native_size(address); i++)
                hash = (hash ^ g_inet_address_to_bytes(address)[i]) * 16777619U;
        exposition_number(text, series, hash);
}

static void http_phases(GString *text, Series series, const Subject *subject) {
        const ProbeInfo *probe = subject->probe;
        const usec_t before_transfer = probe->resolve + probe->connect + probe->tls + probe->first_byte;

        append_phase(text, series, "resolve", probe->resolve);
        append_phase(text, series, "connect", probe->connect);
        append_phase(text, series, "tls", probe->tls);
        append_phase(text, series, "processing", probe->first_byte);
        append_phase(text, series, "transfer",
                        probe->first_byte > 0 ? usec_sub(probe->total, before_transfer) : 0);
}

static void http_status(GString *text, Series series, const Subject *subject) {
        exposition_number(text, series, subject->probe->http_status);
}

static void http_tls(GString *text, Series series, const Subject *subject) {
        exposition_number(text, series, subject->probe->http_over_tls);
}

static void http_version(GString *text, Series series, const Subject *subject) {
        const unsigned tenths = (unsigned) subject->probe->http_version;
        g_autofree char *number = g_strdup_printf("%u.%u", tenths / 10, tenths % 10);

        exposition_text(text, series, number);
}

static void icmp_phases(GString *text, Series series, const Subject *subject) {
        append_phase(text, series, "resolve", subject->probe->resolve);
        append_phase(text, series, "rtt", subject->probe->first_byte);
}

/* In blackbox_exporter, "resolve" is the lookup of the server's own name. Servers have no names here. */
static void dns_phases(GString *text, Series series, const Subject *subject) {
        append_phase(text, series, "request", subject->probe->resolve);
}

static void certificate(GString *text, Series series, const Subject *subject) {
        exposition_instant(text, series, subject->probe->certificate_expires);
}

static void chain(GString *text, Series series, const Subject *subject) {
        if (!subject->check->check.insecure)
                certificate(text, series, subject);
}

static bool is_any(CheckKind kind) {
        return true;
}

static bool is_http(CheckKind kind) {
        return kind == CHECK_HTTP;
}

static bool is_icmp(CheckKind kind) {
        return kind == CHECK_ICMP;
}

static bool is_dns(CheckKind kind) {
        return kind == CHECK_DNS;
}

static bool has_timeout(CheckKind kind) {
        return kind != CHECK_BEAT && kind != CHECK_NODE;
}

/* These metrics follow blackbox_exporter, which has no prober for UDP. */
static bool has_address(CheckKind kind) {
        return check_kind_has_host(kind) && kind != CHECK_UDP;
}

static bool has_lookup(CheckKind kind) {
        return has_address(kind) && kind != CHECK_DNS;
}

static bool has_certificate(CheckKind kind) {
        return check_kind_has(kind, KIND_CERTIFICATE);
}

static const struct {
        const char *name;
        const char *help;
        void (*append)(GString *text, Series series, const Subject *subject);
        bool (*applies)(CheckKind kind);
        bool needs_probe;
} metrics[] = {
        { "probe_success", "The verdict of the cluster. No sample: unknown, stale or disabled.", success,
                        is_any, false },
        { "probe_timeout_seconds", "The timeout of a probe.", timeout, has_timeout, false },
        { "probe_duration_seconds", "How long this node's last probe took.", duration, is_any, true },
        { "probe_dns_lookup_time_seconds", "How long it took to resolve the host.", lookup_time, has_lookup,
                        true },
        { "probe_ip_protocol", "The IP version that was used.", ip_protocol, has_address, true },
        { "probe_ip_addr_hash", "A hash of the IP address that was used.", ip_hash, has_address, true },
        { "probe_http_duration_seconds", "The phases of the request, with all redirects.", http_phases,
                        is_http, true },
        { "probe_http_status_code", "The status of the last response, or 0 without one.", http_status,
                        is_http, true },
        { "probe_http_ssl", "Whether the last response arrived over TLS.", http_tls, is_http, true },
        { "probe_http_version", "The HTTP version of the last response, or 0.", http_version, is_http,
                        true },
        { "probe_icmp_duration_seconds", "The phases of the echo request.", icmp_phases, is_icmp, true },
        { "probe_dns_duration_seconds", "The phases of the query.", dns_phases, is_dns, true },
        { "probe_ssl_earliest_cert_expiry", "When the certificate expires, in Unix time.", certificate,
                        has_certificate, true },
        { "probe_ssl_last_chain_expiry_timestamp_seconds", "When the verified chain expires.", chain,
                        has_certificate, true },
        { "quptime_probe_ok", "Whether this node's last probe succeeded.", vote, is_any, true },
        { "quptime_probe_timestamp_seconds", "When this node's last probe ended.", timestamp, is_any, true },
};

static void append_subjects(GString *text, const Subject *subjects, size_t n) {
        for (size_t m = 0; m < G_N_ELEMENTS(metrics); m++) {
                const size_t before_head = text->len;
                size_t after_head;

                exposition_head(text, metrics[m].name, metrics[m].help);
                after_head = text->len;
                for (size_t i = 0; i < n; i++) {
                        const Subject *subject = &subjects[i];
                        const Series series = { .name = metrics[m].name, .labels = subject->labels };

                        if (subject->check->check.disabled || (metrics[m].needs_probe && !subject->probe))
                                continue;
                        if (metrics[m].applies(subject->check->check.type))
                                metrics[m].append(text, series, subject);
                }
                if (text->len == after_head)
                        (void) g_string_truncate(text, before_head);
        }
}

static Subject subject_of(const CheckInfo *check, GHashTable *probes) {
        const char *id = check->check.id;

        return (Subject){ .check = check, .probe = probes && id ? g_hash_table_lookup(probes, id) : NULL };
}

void probe_metrics_append_all(
                GString *text, const NodeInfo *node, const GPtrArray *checks, GHashTable *probes) {
        g_autofree Subject *subjects = g_new0(Subject, list_length(checks) + 1);
        const char *node_name = text_is_set(node->name) ? node->name : node->node_id;
        size_t n = 0;

        FOREACH (const CheckInfo, check, checks) {
                if (check->check.type == CHECK_NODE) /* quptime_peer_live covers the nodes */
                        continue;
                subjects[n] = subject_of(check, probes);
                subjects[n++].labels =
                                exposition_labels("check", check->check.name, "node", node_name, NULL);
        }
        append_subjects(text, subjects, n);
        for (size_t i = 0; i < n; i++)
                g_free(subjects[i].labels);
}

void probe_metrics_append_one(GString *text, const CheckInfo *check, GHashTable *probes) {
        const Subject subject = subject_of(check, probes);

        append_subjects(text, &subject, 1);
}
