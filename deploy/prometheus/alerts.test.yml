# promtool test rules alerts.test.yml
rule_files:
  - alerts.yml

evaluation_interval: 30s

tests:
  - name: three healthy servers raise no alert
    interval: 30s
    input_series:
      - { series: 'up{job="vclock", instance="s1"}', values: "1x300" }
      - { series: 'vclock_serving{job="vclock", instance="s1"}', values: "1x300" }
      - { series: 'vclock_store_full{job="vclock", instance="s1"}', values: "0x300" }
      - { series: 'vclock_peers_up{job="vclock", instance="s1"}', values: "2x300" }
      - { series: 'vclock_peer_up{job="vclock", instance="s1", peer="s2"}', values: "1x300" }
      - { series: 'vclock_peer_up{job="vclock", instance="s1", peer="s3"}', values: "1x300" }
      - {
          series: 'vclock_peer_lead{job="vclock", instance="s1", peer="s2"}',
          values: "0 40 0 60 0 80 0x300",
        }
      - { series: 'vclock_conflicts{job="vclock", instance="s1"}', values: "0 3 0 2 0 1 0x300" }
      - {
          series: 'vclock_requests_total{job="vclock", instance="s1", type="read", outcome="ok"}',
          values: "0+300x300",
        }
      - {
          series: 'vclock_requests_total{job="vclock", instance="s1", type="read", outcome="behind"}',
          values: "0+10x300",
        }
      - {
          series: 'vclock_event_loop_delay_seconds{job="vclock", instance="s1", quantile="0.99"}',
          values: "0.012x300",
        }
    alert_rule_test:
      - { eval_time: 2h, alertname: VclockServerDown, exp_alerts: [] }
      - { eval_time: 2h, alertname: VclockNoQuorum, exp_alerts: [] }
      - { eval_time: 2h, alertname: VclockPeerDown, exp_alerts: [] }
      - { eval_time: 2h, alertname: VclockNotServing, exp_alerts: [] }
      - { eval_time: 2h, alertname: VclockStaysBehind, exp_alerts: [] }
      - { eval_time: 2h, alertname: VclockStoreFull, exp_alerts: [] }
      - { eval_time: 2h, alertname: VclockRequestsFail, exp_alerts: [] }
      - { eval_time: 2h, alertname: VclockLoopSlow, exp_alerts: [] }
      - { eval_time: 2h, alertname: VclockConflictsStay, exp_alerts: [] }

  - name: one of two peers is away, and two servers are still a majority
    interval: 30s
    input_series:
      - { series: 'vclock_peers_up{job="vclock", instance="s1"}', values: "1x20" }
      - { series: 'vclock_peer_up{job="vclock", instance="s1", peer="s2"}', values: "1x20" }
      - { series: 'vclock_peer_up{job="vclock", instance="s1", peer="s3"}', values: "0x20" }
    alert_rule_test:
      - { eval_time: 5m, alertname: VclockNoQuorum, exp_alerts: [] }
      - eval_time: 5m
        alertname: VclockPeerDown
        exp_alerts:
          - exp_labels: { severity: warning, job: vclock, instance: s1, peer: s3 }
            exp_annotations:
              summary: s1 cannot reach s3
              description: If both run, the network between them is broken, or one rejects the other. The log has the reason.

  - name: one server alone is no majority, and neither are two of four
    interval: 30s
    input_series:
      - { series: 'vclock_peers_up{job="vclock", instance="s1"}', values: "0x20" }
      - { series: 'vclock_peer_up{job="vclock", instance="s1", peer="s2"}', values: "0x20" }
      - { series: 'vclock_peer_up{job="vclock", instance="s1", peer="s3"}', values: "0x20" }
      - { series: 'vclock_peers_up{job="four", instance="t1"}', values: "1x20" }
      - { series: 'vclock_peer_up{job="four", instance="t1", peer="t2"}', values: "1x20" }
      - { series: 'vclock_peer_up{job="four", instance="t1", peer="t3"}', values: "0x20" }
      - { series: 'vclock_peer_up{job="four", instance="t1", peer="t4"}', values: "0x20" }
    alert_rule_test:
      - eval_time: 5m
        alertname: VclockNoQuorum
        exp_alerts:
          - exp_labels: { severity: critical, job: vclock, instance: s1 }
            exp_annotations:
              summary: s1 cannot reach a majority of the servers
              description: Its requests at levels quorum and all fail. Requests at level one work, and may create conflicts.
          - exp_labels: { severity: critical, job: four, instance: t1 }
            exp_annotations:
              summary: t1 cannot reach a majority of the servers
              description: Its requests at levels quorum and all fail. Requests at level one work, and may create conflicts.

  - name: a server that lags raises an alert only if it is not catching up
    interval: 30s
    input_series:
      - {
          series: 'vclock_peer_lead{job="vclock", instance="s1", peer="s2"}',
          values: "900000-10000x60",
        }
      - {
          series: 'vclock_peer_lead{job="vclock", instance="s2", peer="s1"}',
          values: "900000+10x60",
        }
    alert_rule_test:
      - eval_time: 20m
        alertname: VclockStaysBehind
        exp_alerts:
          - exp_labels: { severity: warning, job: vclock, instance: s2, peer: s1 }
            exp_annotations:
              summary: s2 has lagged at least 900200 operations behind s1 for ten minutes, and is not catching up

  - name: a full disk, failing requests, old conflicts
    interval: 30s
    input_series:
      - { series: 'vclock_store_full{job="vclock", instance="s1"}', values: "1x300" }
      - {
          series: 'vclock_requests_total{job="vclock", instance="s1", type="update", outcome="ok"}',
          values: "0+300x300",
        }
      - {
          series: 'vclock_requests_total{job="vclock", instance="s1", type="update", outcome="store-full"}',
          values: "0+100x300",
        }
      - { series: 'vclock_conflicts{job="vclock", instance="s1"}', values: "4x300" }
    alert_rule_test:
      - eval_time: 10m
        alertname: VclockStoreFull
        exp_alerts:
          - exp_labels: { severity: critical, job: vclock, instance: s1 }
            exp_annotations:
              summary: s1 has a full disk
              description: It rejects updates and answers reads. It accepts updates again when there is room.
      - eval_time: 10m
        alertname: VclockRequestsFail
        exp_alerts:
          - exp_labels: { severity: critical, job: vclock, instance: s1 }
            exp_annotations:
              summary: 25% of the requests to s1 fail
      - eval_time: 2h10m
        alertname: VclockConflictsStay
        exp_alerts:
          - exp_labels: { severity: info, job: vclock, instance: s1 }
            exp_annotations:
              summary: at least 4 keys have been in conflict for an hour
              description: No data is lost. vc keys --conflicts lists the keys, and vc resolve KEY resolves one.

  - name: clocks that differ
    interval: 1m
    input_series:
      - series: 'vclock_clock_skew_seconds{job="vclock", instance="s1", peer="s2"}'
        values: "-3x10"
      - series: 'vclock_clock_skew_seconds{job="vclock", instance="s1", peer="s3"}'
        values: "0.5x10"
    alert_rule_test:
      - eval_time: 5m
        alertname: VclockClockSkew
        exp_alerts:
          - exp_labels: { severity: warning, job: vclock, instance: s1, peer: s2 }
            exp_annotations:
              summary: the clocks of s1 and s2 differ by 3 s
              description: Values with a TTL can expire at the wrong time. Check NTP on both machines.

  - name: a server for apps runs out of room, and loses its issuer and its devices
    interval: 1m
    input_series:
      - { series: 'up{job="vclock", instance="s1"}', values: "1x300" }
      - { series: 'vclock_disk_size_bytes{instance="s1"}', values: "1000x90" }
      - { series: 'vclock_disk_free_bytes{instance="s1"}', values: "700-5x90" }
      - { series: 'vclock_disk_size_bytes{instance="s2"}', values: "1000x90" }
      - { series: 'vclock_disk_free_bytes{instance="s2"}', values: "200x90" }
      - { series: 'vclock_limit_max{instance="s1", limit="watches"}', values: "100x90" }
      - { series: 'vclock_limit_used{instance="s1", limit="watches"}', values: "90x90" }
      - { series: 'vclock_limit_max{instance="s1", limit="clients"}', values: "100x90" }
      - { series: 'vclock_limit_used{instance="s1", limit="clients"}', values: "50x90" }
      - { series: 'vclock_issuer_up{instance="s1", issuer="app"}', values: "0x90" }
      - {
          series: 'vclock_issuer_keys_age_seconds{instance="s1", issuer="app"}',
          values: "70000+60x90",
        }
      - { series: 'vclock_devices{job="vclock"}', values: "100x60 3x30" }
      - { series: 'vclock_users_near_quota{job="vclock"}', values: "2x90" }
    promql_expr_test:
      - { eval_time: 10m, expr: 'count(ALERTS{alertstate="firing"})', exp_samples: [{ value: 1 }] }
      - eval_time: 80m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="VclockDiskFilling"}', value: 1 }
          - { labels: '{alertname="VclockNearLimit"}', value: 1 }
          - { labels: '{alertname="VclockIssuerDown"}', value: 1 }
          - { labels: '{alertname="VclockIssuerKeysOld"}', value: 1 }
          - { labels: '{alertname="VclockDevicesGone"}', value: 1 }
          - { labels: '{alertname="VclockUsersNearQuota"}', value: 1 }

  - name: the access file cannot be reloaded for ten minutes
    interval: 1m
    input_series:
      - { series: 'up{job="vclock", instance="s1"}', values: "1x300" }
      - { series: 'vclock_access_file_stale{instance="s1"}', values: "1x10 0x5" }
    promql_expr_test:
      - eval_time: 8m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples: [{ labels: '{alertname="VclockAccessFileStale"}', value: 1 }]
      - { eval_time: 13m, expr: ALERTS, exp_samples: [] }

  - name: the only server is down
    interval: 1m
    input_series:
      - { series: 'up{job="vclock", instance="s1"}', values: "1 0x10" }
    alert_rule_test:
      - { eval_time: 5m, alertname: VclockServerDown, exp_alerts: [] }
      - eval_time: 5m
        alertname: VclockAllServersDown
        exp_alerts: &all-down
          - exp_labels: { severity: critical, job: vclock }
            exp_annotations:
              summary: no server answers
              description: No client can read or write, and devices cannot sync.

  - name: one server is down, then both, and then Prometheus finds none
    interval: 1m
    input_series:
      - { series: 'up{job="vclock", instance="s1"}', values: "0x20" }
      - { series: 'up{job="vclock", instance="s2"}', values: "1x10 0x9" }
    alert_rule_test:
      - { eval_time: 5m, alertname: VclockAllServersDown, exp_alerts: [] }
      - eval_time: 5m
        alertname: VclockServerDown
        exp_alerts:
          - exp_labels: { severity: warning, job: vclock, instance: s1 }
            exp_annotations:
              summary: s1 does not answer
              description: The other servers continue while they are a majority. It fetches what it missed when it is back.
      - { eval_time: 15m, alertname: VclockAllServersDown, exp_alerts: *all-down }
      - { eval_time: 40m, alertname: VclockAllServersDown, exp_alerts: *all-down }
      - { eval_time: 30h, alertname: VclockAllServersDown, exp_alerts: *all-down }

  - name: there is no backup for two hours, and then the first one
    interval: 5m
    input_series:
      - series: 'vclock_last_backup_timestamp_seconds{job="vclock", instance="s1"}'
        values: "0x24 7200x24"
    alert_rule_test:
      - { eval_time: 30m, alertname: VclockBackupOld, exp_alerts: [] }
      - eval_time: 90m
        alertname: VclockBackupOld
        exp_alerts: &no-backup
          - exp_labels: { severity: warning, job: vclock }
            exp_annotations:
              summary: no backup was saved in the last 26 hours
              description: Read the log of the backup job, such as journalctl -u vclock-backup. vc backup makes a backup now.
      - { eval_time: 3h, alertname: VclockBackupOld, exp_alerts: [] }

  - name: a backup of one server is enough for a day, even if that server goes down
    interval: 5m
    input_series:
      - series: 'vclock_last_backup_timestamp_seconds{job="vclock", instance="s1"}'
        values: "0x340"
      - series: 'vclock_last_backup_timestamp_seconds{job="vclock", instance="s2"}'
        values: "1x100"
    alert_rule_test:
      - { eval_time: 25h, alertname: VclockBackupOld, exp_alerts: [] }
      - { eval_time: 27h, alertname: VclockBackupOld, exp_alerts: *no-backup }

  - name: the last backup is dated a year ahead
    interval: 5m
    input_series:
      - series: 'vclock_last_backup_timestamp_seconds{job="vclock", instance="s1"}'
        values: "31536000x24"
    alert_rule_test:
      - { eval_time: 90m, alertname: VclockBackupOld, exp_alerts: *no-backup }
