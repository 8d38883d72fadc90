# promtool test rules site-alerts.test.yml
rule_files:
  - alerts.yml

evaluation_interval: 30s

tests:
  - name: a healthy, busy worker raises no alert of a site or of a cluster
    interval: 30s
    input_series:
      - { series: 'up{job="vclock", instance="w1"}', values: "1x600" }
      - { series: 'vclock_serving{job="vclock", instance="w1"}', values: "1x600" }
      - { series: 'vclock_peers_up{job="vclock", instance="w1"}', values: "0x600" }
      - { series: 'vclock_remembered_deletes{job="vclock", instance="w1"}', values: "200000x600" }
      - { series: 'vclock_site_parts{job="vclock", instance="w1", site="eu"}', values: "1x600" }
      - {
          series: 'vclock_part_served{job="vclock", instance="w1", site="eu", part="0"}',
          values: "1x600",
        }
      - {
          series: 'vclock_log_position{job="vclock", instance="w1", site="us"}',
          values: "0+900x600",
        }
      - {
          series: 'vclock_log_blocked{job="vclock", instance="w1", site="us", by_site="ap"}',
          values: "1x600",
        }
      - { series: 'vclock_log_lag{job="vclock", instance="w1", site="us"}', values: "40x600" }
      - { series: 'vclock_log_gaps{job="vclock", instance="w1"}', values: "0x600" }
      - {
          series: 'vclock_log_silent_seconds{job="vclock", instance="w1", site="eu"}',
          values: "4x600",
        }
      - { series: 'vclock_snapshots_overdue{job="vclock", instance="w1"}', values: "0x600" }
      - {
          series: 'vclock_snapshot_age_seconds{job="vclock", instance="w1"}',
          values: "1e9x240 0+30x360",
        }
      - {
          series: 'vclock_nats_problem{job="vclock", instance="w1", problem="few-replicas"}',
          values: "1x600",
        }
    alert_rule_test:
      - { eval_time: 4h, alertname: VclockPartsUnserved, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockLogBlocked, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockLogGap, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockNatsDown, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockNatsFull, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockNatsFilling, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockNatsServerBehind, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockOtherSiteSilent, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockSiteRetired, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockWorkerStaysBehind, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockSnapshotsOld, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockLogsNotTrimmed, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockNoQuorum, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockBackupOld, exp_alerts: [] }
      - { eval_time: 4h, alertname: VclockDeletesRemembered, exp_alerts: [] }

  - name: a part counts while any worker serves it, and a site whose workers are all down is reported
    interval: 30s
    input_series:
      - {
          series: 'vclock_site_parts{job="vclock", instance="w1", site="eu"}',
          values: "2x20 stale",
        }
      - {
          series: 'vclock_part_served{job="vclock", instance="w1", site="eu", part="0"}',
          values: "1x20 stale",
        }
      - { series: 'vclock_site_parts{job="vclock", instance="w2", site="eu"}', values: "2x4 stale" }
      - {
          series: 'vclock_part_served{job="vclock", instance="w2", site="eu", part="1"}',
          values: "1x4 stale",
        }
      - {
          series: 'vclock_part_served{job="vclock", instance="w3", site="eu", part="1"}',
          values: "1x10 stale",
        }
      - { series: 'vclock_site_parts{job="vclock", instance="u1", site="us"}', values: "1x40" }
      - {
          series: 'vclock_part_served{job="vclock", instance="u1", site="us", part="0"}',
          values: "1x40",
        }
    alert_rule_test:
      - { eval_time: 5m, alertname: VclockPartsUnserved, exp_alerts: [] }
      - eval_time: 8m
        alertname: VclockPartsUnserved
        exp_alerts:
          - exp_labels: { severity: critical, job: vclock, site: eu }
            exp_annotations:
              summary: no worker serves 1 parts of site eu
              description: Requests for their keys fail. vc doctor prints the command that starts a worker.
      - eval_time: 15m
        alertname: VclockPartsUnserved
        exp_alerts:
          - exp_labels: { severity: critical, job: vclock, site: eu }
            exp_annotations:
              summary: no worker serves 2 parts of site eu
              description: Requests for their keys fail. vc doctor prints the command that starts a worker.

  - name: a log waits for a lost site, until that is retired
    interval: 30s
    input_series:
      - { series: 'vclock_log_position{job="vclock", instance="w1", site="eu"}', values: "7x60" }
      - {
          series: 'vclock_log_blocked{job="vclock", instance="w1", site="eu", by_site="us"}',
          values: "1x40 stale",
        }
      - {
          series: 'vclock_log_lag{job="vclock", instance="w1", site="eu"}',
          values: "20000+10x40 0x20",
        }
      - {
          series: 'vclock_nats_problem{job="vclock", instance="w1", problem="copy-behind"}',
          values: "1x40 stale",
        }
    alert_rule_test:
      - { eval_time: 1m, alertname: VclockLogBlocked, exp_alerts: [] }
      - eval_time: 3m
        alertname: VclockLogBlocked
        exp_alerts:
          - exp_labels: { severity: critical, job: vclock, instance: w1, site: eu, by_site: us }
            exp_annotations:
              summary: w1 applies no updates of site eu, because they wait for site us
              description: Run vc doctor. If us is gone for good, vc site retire us ends the wait.
      - eval_time: 15m
        alertname: VclockOtherSiteSilent
        exp_alerts:
          - exp_labels: { severity: warning, job: vclock }
            exp_annotations:
              summary: two sites do not copy each other
              description: Their data differs, and their logs grow. vc doctor names them. If one is gone for good, run vc site retire.
      - { eval_time: 18m, alertname: VclockWorkerStaysBehind, exp_alerts: [] }
      - { eval_time: 25m, alertname: VclockLogBlocked, exp_alerts: [] }
      - { eval_time: 25m, alertname: VclockOtherSiteSilent, exp_alerts: [] }

  - name: a silent log is blamed on NATS, unless it is full, or a copy with a gap
    interval: 30s
    input_series:
      - { series: 'vclock_site_parts{job="vclock", instance="w1", site="eu"}', values: "1x20" }
      - {
          series: 'vclock_log_silent_seconds{job="vclock", instance="w1", site="eu"}',
          values: "0+30x20",
        }
      - { series: 'vclock_site_parts{job="vclock", instance="w2", site="eu"}', values: "1x20" }
      - {
          series: 'vclock_log_silent_seconds{job="vclock", instance="w2", site="eu"}',
          values: "0+30x20",
        }
      - {
          series: 'vclock_nats_problem{job="vclock", instance="w2", problem="refusing"}',
          values: "1x20",
        }
      - { series: 'vclock_site_parts{job="vclock", instance="w3", site="eu"}', values: "1x20" }
      - {
          series: 'vclock_log_silent_seconds{job="vclock", instance="w3", site="us"}',
          values: "0+30x20",
        }
      - { series: 'vclock_log_gaps{job="vclock", instance="w3"}', values: "1x20" }
    alert_rule_test:
      - eval_time: 6m
        alertname: VclockNatsDown
        exp_alerts:
          - exp_labels: { severity: critical, job: vclock, instance: w1, site: eu }
            exp_annotations:
              summary: w1 gets no answer from the log of site eu
              description: Its updates fail, and so do reads at levels quorum and all. Check that a majority of the NATS servers runs.
      - eval_time: 6m
        alertname: VclockNatsFull
        exp_alerts:
          - exp_labels: { severity: critical, job: vclock }
            exp_annotations:
              summary: NATS has no room for updates
              description: Updates fail, and so do reads at levels quorum and all. vc doctor says which limit to raise.
      - eval_time: 6m
        alertname: VclockLogGap
        exp_alerts:
          - exp_labels: { severity: critical, job: vclock, instance: w3 }
            exp_annotations:
              summary: w3 lacks entries of another site that were trimmed
              description: It gets no updates of that site until it can load a snapshot that has them. vc doctor names the log.

  - name: NATS fills up and loses a server, a worker lags, and its site was retired
    interval: 30s
    input_series:
      - {
          series: 'vclock_nats_problem{job="vclock", instance="w1", problem="storage-full"}',
          values: "1x40",
        }
      - {
          series: 'vclock_nats_problem{job="vclock", instance="w1", problem="replica-behind"}',
          values: "1x40",
        }
      - {
          series: 'vclock_nats_problem{job="vclock", instance="w1", problem="retired"}',
          values: "1x40",
        }
      - { series: 'vclock_log_lag{job="vclock", instance="w1", site="eu"}', values: "20000x40" }
    alert_rule_test:
      - { eval_time: 5m, alertname: VclockNatsFilling, exp_alerts: [] }
      - { eval_time: 5m, alertname: VclockNatsServerBehind, exp_alerts: [] }
      - eval_time: 15m
        alertname: VclockNatsFilling
        exp_alerts:
          - exp_labels: { severity: warning, job: vclock }
            exp_annotations:
              summary: NATS has used 80% of its storage
              description: vc doctor says which limit to raise.
      - eval_time: 15m
        alertname: VclockNatsServerBehind
        exp_alerts:
          - exp_labels: { severity: warning, job: vclock }
            exp_annotations:
              summary: a NATS server is down, or lacks entries
              description: Updates can fail if another one stops. vc doctor names the server.
      - eval_time: 15m
        alertname: VclockSiteRetired
        exp_alerts:
          - exp_labels: { severity: critical, job: vclock, instance: w1 }
            exp_annotations:
              summary: w1 runs in a site that was retired
              description: Its updates reach no other site. Move the clients to another site, and stop this one.
      - eval_time: 15m
        alertname: VclockWorkerStaysBehind
        exp_alerts:
          - exp_labels: { severity: warning, job: vclock, instance: w1, site: eu }
            exp_annotations:
              summary: w1 has lagged at least 20000 entries behind the log of site eu for ten minutes, and is not catching up
              description: Start more workers, with smaller shares.

  - name: snapshots stall, and then the logs are not trimmed
    interval: 30s
    input_series:
      - {
          series: 'vclock_snapshot_age_seconds{job="vclock", instance="w1"}',
          values: "50000+30x600",
        }
      - { series: 'vclock_snapshots_overdue{job="vclock", instance="w1"}', values: "0x400 1x200" }
    alert_rule_test:
      - { eval_time: 190m, alertname: VclockLogsNotTrimmed, exp_alerts: [] }
      - eval_time: 190m
        alertname: VclockSnapshotsOld
        exp_alerts:
          - exp_labels: { severity: warning, job: vclock }
            exp_annotations:
              summary: a part of a site has no recent snapshot
              description: The logs grow, and new workers start slowly. The log of the part's worker says why snapshots fail.
      - eval_time: 5h
        alertname: VclockLogsNotTrimmed
        exp_alerts:
          - exp_labels: { severity: warning, job: vclock }
            exp_annotations:
              summary: the logs of a site keep all entries
              description: They grow until NATS is full. vc doctor says why.
