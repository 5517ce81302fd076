# SPDX-License-Identifier: LGPL-2.1-or-later
# Alerting rules for the metrics of quptime-http(8). Scrape all nodes of a cluster in one job.
# The rules combine the nodes, so one outage is one alert.
groups:
  - name: quptime
    rules:
      # No "for" is needed, because a majority of the nodes has confirmed the outage twice.
      # The alert continues while there is no verdict. Nodes without a quorum count only if no node has one.
      # The delays and hours in quptime (--after, --hours) do not hold this alert back. For a delay, add "for".
      - alert: QuptimeCheckDown
        expr: |
          max by (job, check) (label_replace(
            quptime_check_up{type!="node"}
            unless on (job, instance) (quptime_quorum == 0 and on (job) quptime_quorum == 1),
            "check", "$1", "name", "(.*)"
          )) == 0
          unless on (job, check)
          label_replace(quptime_check_held{reason=~"maintenance|after-maintenance|behind"}, "check", "$1", "name", "(.*)")
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.check }} is down"
          description: 'Run "quctl why" with the name of the check to see the result of each node.'

      # The mark lasts until a run of good probes, also through an outage, so this alert does not flap.
      - alert: QuptimeCheckUnstable
        expr: |
          max by (job, name) (quptime_check_unstable and on (job, instance) quptime_quorum == 1) == 1
          unless on (job, name) quptime_check_held{reason=~"maintenance|after-maintenance|behind"}
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.name }} fails some of its requests"
          description: 'Run "quctl why" with the name of the check to see the recent probes of each node.'

      - alert: QuptimeCheckStale
        expr: |
          min by (job, name) (quptime_check_stale) == 1
          and on (job) max by (job) (quptime_quorum) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Too few nodes can probe {{ $labels.name }}"
          description: 'An outage would not be reported. Run "quctl why" with the name of the check.'

      # It begins with the first EXPIRING, so a short-lived certificate is quiet while its renewal works.
      - alert: QuptimeCertificateExpiresSoon
        expr: max by (job, name) (quptime_check_certificate_warning_timestamp_seconds) < time()
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The certificate or registration of {{ $labels.name }} expires soon"

      - alert: QuptimeNoQuorum
        expr: max by (job) (quptime_quorum) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: quptime has no quorum
          description: 'No outages are reported. See "man quptime-recovery".'

      - alert: QuptimeNodeDoesNotCount
        expr: max by (job, node_id, address) (quptime_peer_counted and on (job, instance) quptime_quorum == 1) == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The node at {{ $labels.address }} does not count towards the quorum"
          description: 'Run "quctl doctor".'

      - alert: QuptimeAlertFailing
        expr: max by (job, name) (quptime_alert_failing) == 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "quptime cannot deliver notifications through the alert {{ $labels.name }}"
          description: 'Run "quctl alert list" to see the response of the server.'

      - alert: QuptimeProbesLate
        expr: rate(quptime_late_probes_total[10m]) > 0.05 * sum without (result) (rate(quptime_probes_total[10m]))
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} begins more than 5 % of its probes late"
          description: 'Run "quctl doctor" on that node.'

      - alert: QuptimeMetricsAbsent
        expr: absent(quptime_info)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Prometheus gets no metrics from any quptime node
