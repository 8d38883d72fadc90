# critical: act now. warning: act today. info: look at it when you have time.
groups:
  - name: vclock
    rules:
      # It also fires if the job has no targets, because Prometheus drops the series of a pod that is gone.
      - alert: VclockAllServersDown
        expr: absent(up{job="vclock"} == 1)
        for: 1m
        labels: { severity: critical, job: vclock }
        annotations:
          summary: no server answers
          description: No client can read or write, and devices cannot sync.

      - alert: VclockServerDown
        expr: up{job="vclock"} == 0 and on (job) up{job="vclock"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: The other servers continue while they are a majority. It fetches what it missed when it is back.

      - alert: VclockNoQuorum
        expr: (vclock_peers_up + 1) * 2 <= on (job, instance) (count by (job, instance) (vclock_peer_up) + 1)
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot reach a majority of the servers"
          description: Its requests at levels quorum and all fail. Requests at level one work, and may create conflicts.

      - alert: VclockPeerDown
        expr: vclock_peer_up == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot reach {{ $labels.peer }}"
          description: If both run, the network between them is broken, or one rejects the other. The log has the reason.

      - alert: VclockNotServing
        expr: vclock_serving == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} runs but does not serve"
          description: It waits for other servers, or fetches data. /readyz on its HTTP port says which.

      - alert: VclockStaysBehind
        expr: min_over_time(vclock_peer_lead[10m]) > 1000 and deriv(vclock_peer_lead[10m]) >= 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has lagged at least {{ $value }} operations behind {{ $labels.peer }} for ten minutes, and is not catching up"

      - alert: VclockStoreFull
        expr: vclock_store_full == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has a full disk"
          description: It rejects updates and answers reads. It accepts updates again when there is room.

      - alert: VclockDiskFilling
        expr: |
          vclock_disk_free_bytes / vclock_disk_size_bytes < 0.1
            or (vclock_disk_free_bytes / vclock_disk_size_bytes < 0.5 and predict_linear(vclock_disk_free_bytes[1h], 4 * 3600) < 0)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left"
          description: It is nearly full, or will be within four hours. vc users shows who stores the most.

      # A backup of any server counts, even if that server is down now. 0 means that there never was one.
      # A time far in the future comes from a wrong clock, and would hide all later failures.
      - alert: VclockBackupOld
        expr: |
          abs(time() - max by (job) (last_over_time(vclock_last_backup_timestamp_seconds[26h]))) > 25 * 3600
            or max by (job) (last_over_time(vclock_last_backup_timestamp_seconds[26h])) == 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: no backup was saved in the last 26 hours
          description: Read the log of the backup job, such as journalctl -u vclock-backup. vc backup makes a backup now.

      - alert: VclockNearLimit
        expr: vclock_limit_used / vclock_limit_max > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its limit of {{ $labels.limit }}"
          description: vc users shows who uses the most. vc help limits shows how to raise the limit.

      - alert: VclockAccessFileStale
        expr: vclock_access_file_stale == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot reload its access file"
          description: New bans and other changes have no effect. The log has the reason, such as a wrong owner or invalid JSON.

      - alert: VclockIssuerDown
        expr: vclock_issuer_up == 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot load the keys of the issuer {{ $labels.issuer }}"
          description: It uses the keys that it has for a day. The log has the reason.

      - alert: VclockIssuerKeysOld
        expr: vclock_issuer_keys_age_seconds > 20 * 3600
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has no recent keys of the issuer {{ $labels.issuer }}"
          description: Its users cannot sign in without keys, or once the keys are a day old.

      - alert: VclockDevicesGone
        expr: |
          sum by (job) (vclock_devices) < sum by (job) (vclock_devices offset 30m) / 4
            and sum by (job) (vclock_devices offset 30m) >= 20
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "only {{ $value }} devices are connected, less than a quarter of those half an hour ago"
          description: Check the proxy, its certificate and the issuer.

      - alert: VclockUsersNearQuota
        expr: max by (job) (vclock_users_near_quota) > 0
        for: 1h
        labels: { severity: info }
        annotations:
          summary: "{{ $value }} users store at least 90% of their quota"
          description: vc users lists them.

      - alert: VclockDiskSlow
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(vclock_batch_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has a slow disk: one batch in a hundred takes {{ $value | humanizeDuration }}"

      - alert: VclockRequestsFail
        expr: |
          sum by (job, instance) (rate(vclock_requests_total{outcome=~"unavailable|lost|overloaded|store-full|store-failed"}[5m]))
            / sum by (job, instance) (rate(vclock_requests_total[5m])) > 0.01
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail"

      - alert: VclockLoopSlow
        expr: vclock_event_loop_delay_seconds{quantile="0.99"} > 0.25
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has too little CPU"
          description: One time in a hundred, its event loop is late by at least a quarter of a second.

      - alert: VclockStalls
        expr: increase(vclock_stalls_total[30m]) > 3
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} pauses repeatedly"
          description: Each pause takes more than a second. The machine swaps, is suspended, or has too little CPU.

      - alert: VclockClockSkew
        expr: abs(vclock_clock_skew_seconds) > 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "the clocks of {{ $labels.instance }} and {{ $labels.peer }} differ by {{ $value }} s"
          description: Values with a TTL can expire at the wrong time. Check NTP on both machines.

      - alert: VclockConnectionsRefused
        expr: sum by (job, instance, reason) (rate(vclock_connections_refused_total{reason!~"stopping|banned"}[5m])) > 0.2
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} rejects connections: {{ $labels.reason }}"
          description: They are from another cluster, another version or another program, or there are too many.

      - alert: VclockConflictsStay
        expr: min_over_time(vclock_conflicts[1h]) > 0
        for: 1h
        labels: { severity: info }
        annotations:
          summary: "at least {{ $value }} keys have been in conflict for an hour"
          description: No data is lost. vc keys --conflicts lists the keys, and vc resolve KEY resolves one.

      # The workers of a site remember deletes as long as they have room.
      - alert: VclockDeletesRemembered
        expr: min_over_time(vclock_remembered_deletes[1h]) > 100000 unless on (job, instance) vclock_log_position
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.instance }} remembers {{ $value }} deletes"
          description: Servers forget a delete when every server has it. Remove a server from the list if it will not come back.

  # Only the workers of a site have these metrics. Prometheus must scrape all workers of a site in one job.
  - name: vclock-site
    rules:
      # The other workers stay ready, so that a load balancer keeps them. The last hour counts, in case all are down.
      - alert: VclockPartsUnserved
        expr: |
          max by (job, site) (max_over_time(vclock_site_parts[1h]))
            - (count by (job, site) (count by (job, site, part) (vclock_part_served))
                or 0 * max by (job, site) (max_over_time(vclock_site_parts[1h])))
            > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "no worker serves {{ $value }} parts of site {{ $labels.site }}"
          description: Requests for their keys fail. vc doctor prints the command that starts a worker.

      # A busy log often waits for a moment, but then it also advances.
      - alert: VclockLogBlocked
        expr: vclock_log_blocked and on (job, instance, site) changes(vclock_log_position[2m]) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} applies no updates of site {{ $labels.site }}, because they wait for site {{ $labels.by_site }}"
          description: "Run vc doctor. If {{ $labels.by_site }} is gone for good, vc site retire {{ $labels.by_site }} ends the wait."

      - alert: VclockLogGap
        expr: vclock_log_gaps > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} lacks entries of another site that were trimmed"
          description: It gets no updates of that site until it can load a snapshot that has them. vc doctor names the log.

      # vclock_site_parts picks the site's own log.
      - alert: VclockNatsDown
        expr: |
          vclock_log_silent_seconds > 30
            and on (job, instance, site) vclock_site_parts
            unless on (job, instance) vclock_nats_problem{problem="refusing"}
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} gets no answer from the log of site {{ $labels.site }}"
          description: Its updates fail, and so do reads at levels quorum and all. Check that a majority of the NATS servers runs.

      - alert: VclockNatsFull
        expr: max by (job) (vclock_nats_problem{problem="refusing"})
        labels: { severity: critical }
        annotations:
          summary: NATS has no room for updates
          description: Updates fail, and so do reads at levels quorum and all. vc doctor says which limit to raise.

      - alert: VclockNatsFilling
        expr: max by (job) (vclock_nats_problem{problem="storage-full"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: NATS has used 80% of its storage
          description: vc doctor says which limit to raise.

      - alert: VclockNatsServerBehind
        expr: max by (job) (vclock_nats_problem{problem="replica-behind"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: a NATS server is down, or lacks entries
          description: Updates can fail if another one stops. vc doctor names the server.

      - alert: VclockOtherSiteSilent
        expr: max by (job) (vclock_nats_problem{problem="copy-behind"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: two sites do not copy each other
          description: Their data differs, and their logs grow. vc doctor names them. If one is gone for good, run vc site retire.

      - alert: VclockSiteRetired
        expr: max by (job, instance) (vclock_nats_problem{problem="retired"})
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} runs in a site that was retired"
          description: Its updates reach no other site. Move the clients to another site, and stop this one.

      - alert: VclockWorkerStaysBehind
        expr: |
          min_over_time(vclock_log_lag[10m]) > 10000 and deriv(vclock_log_lag[10m]) >= 0
            unless on (job, instance, site) vclock_log_blocked
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has lagged at least {{ $value }} entries behind the log of site {{ $labels.site }} for ten minutes, and is not catching up"
          description: Start more workers, with smaller shares.

      # Workers save a snapshot about every six hours, and the first one within two hours. Until then, the age is +Inf.
      - alert: VclockSnapshotsOld
        expr: max by (job) (vclock_snapshot_age_seconds) > 12 * 3600
        for: 3h
        labels: { severity: warning }
        annotations:
          summary: a part of a site has no recent snapshot
          description: The logs grow, and new workers start slowly. The log of the part's worker says why snapshots fail.

      - alert: VclockLogsNotTrimmed
        expr: max by (job) (vclock_snapshots_overdue == 1 or vclock_nats_problem{problem="old-snapshots"})
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: the logs of a site keep all entries
          description: They grow until NATS is full. vc doctor says why.
