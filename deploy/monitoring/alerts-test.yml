# Run with: promtool test rules deploy/monitoring/alerts-test.yml
# Each rule has a case in which it fires, and a node or a moment at which it must not.
rule_files: [alerts.yml]
evaluation_interval: 30s
tests:
  - name: a dead node
    interval: 1m
    input_series:
      - {series: 'up{job="massif", instance="n1"}', values: '1 0x10'}
      - {series: 'up{job="massif", instance="n2"}', values: '1x11'}
      - {series: 'up{job="other", instance="db"}', values: '0x11'}
      - {series: 'massif_peers_down{job="massif", instance="n2"}', values: '0 1x10'}
    alert_rule_test:
      - {eval_time: 1m, alertname: MassifNodeDown, exp_alerts: []}
      - eval_time: 3m
        alertname: MassifNodeDown
        exp_alerts:
          - exp_labels: {severity: critical, job: massif, instance: n1}
            exp_annotations: {summary: "n1 does not answer Prometheus"}
      - {eval_time: 10m, alertname: MassifPeersLost, exp_alerts: []}
  - name: a link that stays down, and one that is down for a moment
    interval: 1m
    input_series:
      - {series: 'massif_detours{job="massif", instance="n1"}', values: '0 1x10'}
      - {series: 'massif_detours{job="massif", instance="n2"}', values: '0 0 0 0 0 1 0x5'}
    alert_rule_test:
      - eval_time: 5m
        alertname: MassifLinkDown
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "n1 reaches 1 of the other nodes only through a third"}
  - name: a node that is cut off
    interval: 1m
    input_series:
      - {series: 'up{job="massif", instance="n1"}', values: '1x10'}
      - {series: 'up{job="massif", instance="n2"}', values: '1x10'}
      - {series: 'massif_peers_down{job="massif", instance="n1"}', values: '0 2x10'}
      - {series: 'massif_healthy{job="massif", instance="n1"}', values: '1 0x10'}
      - {series: 'massif_healthy{job="massif", instance="n2"}', values: '1x10'}
      - {series: 'massif_ranges_unavailable{job="massif", instance="n1"}', values: '0 7x10'}
      - {series: 'massif_ranges_unavailable{job="massif", instance="n2"}', values: '0x10'}
    alert_rule_test:
      - {eval_time: 1m, alertname: MassifRangesUnavailable, exp_alerts: []}
      - eval_time: 2m
        alertname: MassifRangesUnavailable
        exp_alerts:
          - exp_labels: {severity: critical, job: massif, instance: n1}
            exp_annotations: {summary: "n1 reaches no quorum of 7 ranges"}
      - eval_time: 3m
        alertname: MassifNodeCannotServe
        exp_alerts:
          - exp_labels: {severity: critical, job: massif, instance: n1}
            exp_annotations: {summary: "n1 cannot serve SQL; its /health says why"}
      - {eval_time: 2m, alertname: MassifPeersLost, exp_alerts: []}
      - eval_time: 4m
        alertname: MassifPeersLost
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "n1 cannot reach 2 members"}
  - name: ranges that are not repaired
    interval: 1m
    input_series:
      - {series: 'massif_ranges_under_replicated{job="massif", instance="n1"}', values: '3x15'}
      - {series: 'massif_ranges_under_replicated{job="massif", instance="n2"}', values: '2x15'}
    alert_rule_test:
      - {eval_time: 9m, alertname: MassifRangesUnderReplicated, exp_alerts: []}
      - eval_time: 11m
        alertname: MassifRangesUnderReplicated
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "5 ranges lack a replica"}
  - name: a short stall
    interval: 1m
    input_series:
      - {series: 'massif_store_stalled{job="massif", instance="n1"}', values: '0 1 0x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: MassifNodeStalled
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "n1 stalled and gave up its leases"}
      - {eval_time: 10m, alertname: MassifNodeStalled, exp_alerts: []}
  - name: restarts
    interval: 1m
    input_series:
      - {series: 'process_start_time_seconds{job="massif", instance="n1"}', values: '0 60 60 180 180 300'}
      - {series: 'process_start_time_seconds{job="massif", instance="n2"}', values: '0 60x4'}
    alert_rule_test:
      - eval_time: 5m
        alertname: MassifNodeRestarting
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "n1 started 3 times in 15 minutes"}
  - name: a disk that fills, and one that stays at 30 %
    interval: 1m
    input_series:
      - {series: 'massif_disk_capacity_bytes{job="massif", instance="n1"}', values: '1000x100'}
      - {series: 'massif_disk_available_bytes{job="massif", instance="n1"}', values: '1000-10x100'}
      - {series: 'massif_disk_capacity_bytes{job="massif", instance="n2"}', values: '1000x100'}
      - {series: 'massif_disk_available_bytes{job="massif", instance="n2"}', values: '300x100'}
    alert_rule_test:
      - {eval_time: 40m, alertname: MassifDiskFilling, exp_alerts: []}
      - eval_time: 70m
        alertname: MassifDiskFilling
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "At this rate the disk of n1 is full within 4 hours"}
      - {eval_time: 85m, alertname: MassifDiskLow, exp_alerts: []}
      - eval_time: 92m
        alertname: MassifDiskLow
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "n1 has 8% of its disk left"}
      - {eval_time: 92m, alertname: MassifDiskAlmostFull, exp_alerts: []}
      - eval_time: 98m
        alertname: MassifDiskAlmostFull
        exp_alerts:
          - exp_labels: {severity: critical, job: massif, instance: n1}
            exp_annotations: {summary: "n1 has 2% of its disk left"}
  - name: connections
    interval: 1m
    input_series:
      - {series: 'massif_sql_connections{job="massif", instance="n1"}', values: '95x10'}
      - {series: 'massif_sql_connections_max{job="massif", instance="n1"}', values: '100x10'}
      - {series: 'massif_sql_connections{job="massif", instance="n2"}', values: '95x10'}
      - {series: 'massif_sql_connections_max{job="massif", instance="n2"}', values: '200x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: MassifConnectionsNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "n1 has 95% of its SQL connections in use"}
  - name: file descriptors, also of another program
    interval: 1m
    input_series:
      - {series: 'process_open_fds{job="massif", instance="n1"}', values: '900x10'}
      - {series: 'process_open_fds{job="massif", instance="n2"}', values: '700x10'}
      - {series: 'process_open_fds{job="other", instance="o"}', values: '900x10'}
      - {series: 'process_max_fds{job="massif", instance="n1"}', values: '1000x10'}
      - {series: 'process_max_fds{job="massif", instance="n2"}', values: '1000x10'}
      - {series: 'process_max_fds{job="other", instance="o"}', values: '1000x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: MassifOpenFilesNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "n1 has 90% of its file descriptors in use"}
  - name: overload, and one burst
    interval: 1m
    input_series:
      - {series: 'massif_admission_refusals_total{job="massif", instance="n1"}', values: '0+5x10'}
      - {series: 'massif_admission_refusals_total{job="massif", instance="n2"}', values: '0 500x9'}
    alert_rule_test:
      - eval_time: 7m
        alertname: MassifOverloaded
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "n1 is overloaded and refuses long statements"}
  - name: processors taken by others, a full container, a system without idle times, and a container with room on a busy host
    interval: 1m
    input_series:
      - {series: 'massif_processors{job="massif", instance="n1"}', values: '2x20'}
      - {series: 'massif_machine_idle_seconds_total{job="massif", instance="n1"}', values: '0+6x20'}
      - {series: 'process_cpu_seconds_total{job="massif", instance="n1"}', values: '0+3x20'}
      - {series: 'massif_processors{job="massif", instance="n2"}', values: '0.5x20'}
      - {series: 'massif_machine_idle_seconds_total{job="massif", instance="n2"}', values: '0+400x20'}
      - {series: 'massif_container_cpu_seconds_total{job="massif", instance="n2"}', values: '0+30x20'}
      - {series: 'process_cpu_seconds_total{job="massif", instance="n2"}', values: '0+20x20'}
      - {series: 'massif_processors{job="massif", instance="n3"}', values: '4x20'}
      - {series: 'process_cpu_seconds_total{job="massif", instance="n3"}', values: '0+228x20'}
      - {series: 'massif_processors{job="massif", instance="n4"}', values: '2x20'}
      - {series: 'massif_machine_idle_seconds_total{job="massif", instance="n4"}', values: '0+180x20'}
      - {series: 'massif_container_cpu_seconds_total{job="massif", instance="n4"}', values: '0+60x20'}
      - {series: 'process_cpu_seconds_total{job="massif", instance="n4"}', values: '0+60x20'}
    alert_rule_test:
      - {eval_time: 8m, alertname: MassifProcessorsBusy, exp_alerts: []}
      - eval_time: 20m
        alertname: MassifProcessorsBusy
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "The processors of n1 are 95% busy"}
          - exp_labels: {severity: warning, job: massif, instance: n2}
            exp_annotations: {summary: "The processors of n2 are 100% busy"}
          - exp_labels: {severity: warning, job: massif, instance: n3}
            exp_annotations: {summary: "The processors of n3 are 95% busy"}
  - name: garbage collection
    interval: 1m
    input_series:
      - {series: 'jvm_gc_collection_seconds_sum{job="massif", instance="n1", gc="G1 Young Generation"}', values: '0+15x20'}
      - {series: 'jvm_gc_collection_seconds_sum{job="massif", instance="n1", gc="G1 Old Generation"}', values: '0+15x20'}
      - {series: 'jvm_gc_collection_seconds_sum{job="massif", instance="n2", gc="ZGC Major Cycles"}', values: '0+50x20'}
    alert_rule_test:
      - eval_time: 20m
        alertname: MassifGarbageCollectionHigh
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "n1 spends 50% of its time collecting garbage"}
  - name: certificates that expire in 10 and in 30 days
    interval: 1m
    input_series:
      - {series: 'massif_certificate_expiry_timestamp_seconds{job="massif", instance="n1"}', values: '864000x2'}
      - {series: 'massif_certificate_expiry_timestamp_seconds{job="massif", instance="n2"}', values: '2592000x2'}
    alert_rule_test:
      - eval_time: 1m
        alertname: MassifCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "A certificate of n1 expires within 14 days"}
  - name: certificates that are refused or revoked
    interval: 1m
    input_series:
      - {series: 'massif_certificate_reload_failed{job="massif", instance="n1"}', values: '0 1x10'}
      - {series: 'massif_certificate_reload_failed{job="massif", instance="n2"}', values: '0 1 0x9'}
      - {series: 'massif_certificate_revoked{job="massif", instance="n1"}', values: '0x11'}
      - {series: 'massif_certificate_revoked{job="massif", instance="n2"}', values: '0 1x10'}
    alert_rule_test:
      - {eval_time: 5m, alertname: MassifCertificatesRefused, exp_alerts: []}
      - eval_time: 7m
        alertname: MassifCertificatesRefused
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "n1 refuses its new certificate files"}
      - eval_time: 1m
        alertname: MassifCertificateRevoked
        exp_alerts:
          - exp_labels: {severity: critical, job: massif, instance: n2}
            exp_annotations: {summary: "The certificate of n2 is revoked"}
  - name: nodes that stay unlike the others of their cluster
    interval: 1m
    input_series:
      - {series: 'massif_store_encrypted{job="massif", instance="n1"}', values: '1x70'}
      - {series: 'massif_store_encrypted{job="massif", instance="n2"}', values: '0x70'}
      - {series: 'massif_store_encrypted{job="massif-plain", instance="n1"}', values: '0x70'}
      - {series: 'massif_peers_with_other_time_zone_rules{job="massif", instance="n1"}', values: '1x70'}
      - {series: 'massif_peers_with_other_time_zone_rules{job="massif", instance="n2"}', values: '2x70'}
      - {series: 'massif_peers_with_other_icu{job="massif", instance="n1"}', values: '1x70'}
    alert_rule_test:
      - {eval_time: 59m, alertname: MassifPartlyEncrypted, exp_alerts: []}
      - {eval_time: 29m, alertname: MassifTimeZoneRulesDiffer, exp_alerts: []}
      - {eval_time: 29m, alertname: MassifIcuVersionsDiffer, exp_alerts: []}
      - eval_time: 61m
        alertname: MassifPartlyEncrypted
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n2}
            exp_annotations: {summary: "n2 is not encrypted, but other nodes are"}
      - eval_time: 31m
        alertname: MassifTimeZoneRulesDiffer
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "The nodes have different time-zone rules"}
      - eval_time: 31m
        alertname: MassifIcuVersionsDiffer
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "The nodes have different versions of ICU"}
  - name: a backup that fails, and none that succeeds
    interval: 1m
    input_series:
      - {series: 'massif_jobs_failed_total{job="massif", instance="n1", kind="backup"}', values: '0 1x30'}
      # The test's clock starts at 0, so these backups are 26h and 25h40m old at its start.
      - {series: 'massif_backup_last_success_timestamp_seconds{job="massif", instance="n1"}', values: '-93600x30'}
      - {series: 'massif_backup_last_success_timestamp_seconds{job="massif", instance="n2"}', values: '-92400x30'}
      - {series: 'massif_backup_alert_age_seconds{job="massif", instance="n1"}', values: '93600x30'}
    alert_rule_test:
      - eval_time: 5m
        alertname: MassifBackupFailed
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "A backup has failed within the last hour"}
      - eval_time: 10m
        alertname: MassifBackupOverdue
      - eval_time: 30m
        alertname: MassifBackupOverdue
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "No backup has succeeded for 1d 2h 10m 0s"}
  - name: backups that are older than each cluster allows, or were never made
    interval: 1m
    input_series:
      - {series: 'massif_backup_last_success_timestamp_seconds{job="massif", instance="n1"}', values: '0x30'}
      - {series: 'massif_backup_ever_succeeded{job="massif", instance="n1"}', values: '1x30'}
      - {series: 'massif_backup_ever_succeeded{job="massif", instance="n2"}', values: '0x30'}
      - {series: 'massif_backup_alert_age_seconds{job="massif", instance="n1"}', values: '600x30'}
      - {series: 'process_start_time_seconds{job="massif", instance="n1"}', values: '0x30'}
      - {series: 'massif_backup_ever_succeeded{job="massif-new", instance="n1"}', values: '0x30'}
      - {series: 'massif_backup_alert_age_seconds{job="massif-new", instance="n1"}', values: '600x30'}
      - {series: 'process_start_time_seconds{job="massif-new", instance="n1"}', values: '0x30'}
      - {series: 'massif_backup_ever_succeeded{job="massif-off", instance="n1"}', values: '0x30'}
      - {series: 'massif_backup_alert_age_seconds{job="massif-off", instance="n1"}', values: '0x30'}
      - {series: 'process_start_time_seconds{job="massif-off", instance="n1"}', values: '0x30'}
      - {series: 'massif_backup_last_success_timestamp_seconds{job="massif-old-off", instance="n1"}', values: '-200000x30'}
      - {series: 'massif_backup_alert_age_seconds{job="massif-old-off", instance="n1"}', values: '0x30'}
    alert_rule_test:
      - {eval_time: 14m, alertname: MassifBackupOverdue, exp_alerts: []}
      - {eval_time: 14m, alertname: MassifNeverBackedUp, exp_alerts: []}
      - eval_time: 20m
        alertname: MassifBackupOverdue
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "No backup has succeeded for 20m 0s"}
      - eval_time: 20m
        alertname: MassifNeverBackedUp
        exp_alerts:
          - exp_labels: {severity: warning, job: massif-new}
            exp_annotations: {summary: "No backup has ever succeeded"}
  - name: schedules in trouble count once, also while a node restarts
    interval: 1m
    input_series:
      - {series: 'massif_backup_schedules_failing{job="massif", instance="n1"}', values: '0 2 2 stale _ 2x10'}
      - {series: 'massif_backup_schedules_failing{job="massif", instance="n2"}', values: '0 2x14'}
      - {series: 'massif_backup_schedules_overdue{job="massif", instance="n1"}', values: '0 3x14'}
      - {series: 'massif_backup_schedules_cleanup_failing{job="massif", instance="n1"}', values: '0 4x14'}
    alert_rule_test:
      - {eval_time: 5m, alertname: MassifScheduleFailing, exp_alerts: []}
      - {eval_time: 5m, alertname: MassifScheduleOverdue, exp_alerts: []}
      - {eval_time: 5m, alertname: MassifScheduleCleanupFailing, exp_alerts: []}
      - eval_time: 7m
        alertname: MassifScheduleFailing
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "The last run of 2 backup schedules did not succeed"}
      - eval_time: 7m
        alertname: MassifScheduleOverdue
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "The next run of 3 backup schedules has not begun in time"}
      - eval_time: 7m
        alertname: MassifScheduleCleanupFailing
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "4 backup schedules cannot delete their old backups"}
  - name: a TTL that fails or lags counts once
    interval: 1m
    input_series:
      - {series: 'massif_ttl_tables_failing{job="massif", instance="n1"}', values: '0 2x20'}
      - {series: 'massif_ttl_tables_failing{job="massif", instance="n2"}', values: '0 2x20'}
      - {series: 'massif_ttl_lag_seconds{job="massif", instance="n1"}', values: '21000+60x20'}
    alert_rule_test:
      - {eval_time: 14m, alertname: MassifTtlFailing, exp_alerts: []}
      - {eval_time: 14m, alertname: MassifTtlLagging, exp_alerts: []}
      - eval_time: 18m
        alertname: MassifTtlFailing
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "The last TTL job of 2 tables has failed"}
      - eval_time: 18m
        alertname: MassifTtlLagging
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "A table is over 6 hours behind the schedule of its TTL"}
  - name: slow syncs
    interval: 1m
    input_series:
      - {series: 'massif_raft_log_sync_seconds_bucket{job="massif", instance="n1", le="0.25"}', values: '0+90x15'}
      - {series: 'massif_raft_log_sync_seconds_bucket{job="massif", instance="n1", le="1.0"}', values: '0+100x15'}
      - {series: 'massif_raft_log_sync_seconds_bucket{job="massif", instance="n1", le="+Inf"}', values: '0+100x15'}
      - {series: 'massif_raft_log_sync_seconds_bucket{job="massif", instance="n2", le="0.25"}', values: '0+100x15'}
      - {series: 'massif_raft_log_sync_seconds_bucket{job="massif", instance="n2", le="1.0"}', values: '0+100x15'}
      - {series: 'massif_raft_log_sync_seconds_bucket{job="massif", instance="n2", le="+Inf"}', values: '0+100x15'}
    alert_rule_test:
      - eval_time: 15m
        alertname: MassifSlowDisk
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "One in 100 syncs of the Raft log of n1 takes over 250 ms"}
  - name: RocksDB
    interval: 1m
    input_series:
      - {series: 'massif_rocksdb_write_stall_seconds_total{job="massif", instance="n1"}', values: '0+30x15'}
      - {series: 'massif_rocksdb_write_stall_seconds_total{job="massif", instance="n2"}', values: '0+1x15'}
      - {series: 'massif_rocksdb_background_errors_total{job="massif", instance="n1"}', values: '0 0 1'}
    alert_rule_test:
      - eval_time: 15m
        alertname: MassifWritesStalled
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1}
            exp_annotations: {summary: "Compactions of n1 do not keep up with its writes"}
      - {eval_time: 1m, alertname: MassifStorageErrors, exp_alerts: []}
      - eval_time: 2m
        alertname: MassifStorageErrors
        exp_alerts:
          - exp_labels: {severity: critical, job: massif, instance: n1}
            exp_annotations: {summary: "A flush or compaction of n1 failed"}
  - name: snapshots of which none arrives, and some
    interval: 1m
    input_series:
      - {series: 'massif_snapshots_sent_total{job="massif", instance="n1", outcome="failed"}', values: '0+3x15'}
      - {series: 'massif_snapshots_sent_total{job="massif", instance="n1", outcome="ok"}', values: '0x15'}
      - {series: 'massif_snapshots_sent_total{job="massif", instance="n2", outcome="failed"}', values: '0+3x15'}
      - {series: 'massif_snapshots_sent_total{job="massif", instance="n2", outcome="ok"}', values: '0+1x15'}
    alert_rule_test:
      - eval_time: 15m
        alertname: MassifSnapshotsFailing
        exp_alerts:
          - exp_labels: {severity: warning, job: massif, instance: n1, outcome: failed}
            exp_annotations: {summary: "No snapshot of n1 arrives"}
  - name: errors of statements
    interval: 1m
    input_series:
      - {series: 'massif_sql_errors_total{job="massif", instance="n1", sqlstate="XX000"}', values: '0 0 0 1x17'}
      - {series: 'massif_sql_errors_total{job="massif", instance="n1", sqlstate="23505"}', values: '0+50x20'}
      - {series: 'massif_sql_errors_total{job="massif", instance="n1", sqlstate="40001"}', values: '0+20x20'}
      - {series: 'massif_sql_errors_total{job="massif", instance="n1", sqlstate="40P01"}', values: '0+5x20'}
      - {series: 'massif_transactions_total{job="massif", instance="n1", outcome="commit"}', values: '0+25x20'}
      - {series: 'massif_transactions_total{job="massif", instance="n1", outcome="rollback"}', values: '0+75x20'}
    alert_rule_test:
      - {eval_time: 2m, alertname: MassifInternalErrors, exp_alerts: []}
      - eval_time: 4m
        alertname: MassifInternalErrors
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "Statements fail with internal errors"}
      - {eval_time: 5m, alertname: MassifContention, exp_alerts: []}
      - eval_time: 20m
        alertname: MassifContention
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "25% of the transactions end in a conflict"}
  - name: a prepared transaction gets no decision
    interval: 1m
    input_series:
      - {series: 'massif_prepared_transaction_age_seconds{job="massif", instance="n1"}', values: '0+60x12 0x3'}
    alert_rule_test:
      - {eval_time: 5m, alertname: MassifOldPreparedTransaction, exp_alerts: []}
      - eval_time: 10m
        alertname: MassifOldPreparedTransaction
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "A transaction has been prepared for 10m 0s, and keeps its locks"}
      - {eval_time: 14m, alertname: MassifOldPreparedTransaction, exp_alerts: []}
  - name: a replication slot falls behind and is lost
    interval: 1m
    input_series:
      - {series: 'massif_replication_slot_lag_ratio{job="massif", instance="n1"}', values: '0.1 0.5x10 0x5'}
      - {series: 'massif_replication_slot_lag_ratio{job="massif", instance="n2"}', values: '0x17'}
      - {series: 'massif_replication_slots_lost{job="massif", instance="n1"}', values: '0x11 1x5'}
    alert_rule_test:
      - {eval_time: 3m, alertname: MassifSlotLagging, exp_alerts: []}
      - eval_time: 10m
        alertname: MassifSlotLagging
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "A replication slot has used 50% of the lag that it may have"}
      - {eval_time: 10m, alertname: MassifSlotLost, exp_alerts: []}
      - eval_time: 14m
        alertname: MassifSlotLost
        exp_alerts:
          - exp_labels: {severity: critical, job: massif}
            exp_annotations: {summary: "A replication slot is lost, and its consumer needs a new snapshot"}
  - name: repairs
    interval: 1m
    input_series:
      - {series: 'massif_diverged_ranges{job="massif", instance="n1"}', values: '0 0 2x15'}
      - {series: 'massif_replica_checks_total{job="massif", instance="n1", outcome="repaired"}', values: '0 0 1x15'}
      - {series: 'massif_store_damaged{job="massif", instance="n1"}', values: '0x17'}
      - {series: 'massif_replicas_rebuilding{job="massif", instance="n1"}', values: '0 0 3x15'}
      - {series: 'massif_writes_refused{job="massif", instance="n1"}', values: '0 0 1x15'}
    alert_rule_test:
      - {eval_time: 1m, alertname: MassifReplicasDiverged, exp_alerts: []}
      - {eval_time: 1m, alertname: MassifReplicaReplaced, exp_alerts: []}
      - {eval_time: 5m, alertname: MassifStoreDamaged, exp_alerts: []}
      - {eval_time: 1m, alertname: MassifWritesRefused, exp_alerts: []}
      - eval_time: 3m
        alertname: MassifReplicasDiverged
        exp_alerts:
          - exp_labels: {severity: critical, job: massif}
            exp_annotations: {summary: "The replicas of 2 ranges differ and were not repaired"}
      - eval_time: 3m
        alertname: MassifReplicaReplaced
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "A replica differed from the others and was replaced"}
      - eval_time: 13m
        alertname: MassifStoreDamaged
        exp_alerts:
          - exp_labels: {severity: critical, job: massif, instance: n1}
            exp_annotations: {summary: "n1 has not got over a corrupt file"}
      - eval_time: 3m
        alertname: MassifWritesRefused
        exp_alerts:
          - exp_labels: {severity: critical, job: massif}
            exp_annotations: {summary: "Writes are refused because disks are full"}
  - name: subscriptions
    interval: 1m
    input_series:
      # The job moves from n1 to n2 while it fails.
      - {series: 'massif_subscriptions_failing{job="massif", instance="n1"}', values: '0 0 1 1 1 0x10'}
      - {series: 'massif_subscriptions_failing{job="massif", instance="n2"}', values: '0 0 0 0 0 1x10'}
      - {series: 'massif_subscription_lag_seconds{job="massif", instance="n1"}', values: '1 1 90x13'}
      - {series: 'massif_jobs_failed_total{job="massif", instance="n1", kind="subscription"}', values: '0x5 1x10'}
      - {series: 'massif_jobs_failed_total{job="massif", instance="n1", kind="restore"}', values: '0 1x14'}
    alert_rule_test:
      - {eval_time: 4m, alertname: MassifSubscriptionFailing, exp_alerts: []}
      - {eval_time: 4m, alertname: MassifSubscriptionLagging, exp_alerts: []}
      - {eval_time: 4m, alertname: MassifSubscriptionDisabled, exp_alerts: []}
      - eval_time: 8m
        alertname: MassifSubscriptionFailing
        exp_alerts:
          - exp_labels: {severity: critical, job: massif}
            exp_annotations: {summary: "A subscription does not get past an error"}
      - eval_time: 8m
        alertname: MassifSubscriptionLagging
        exp_alerts:
          - exp_labels: {severity: warning, job: massif}
            exp_annotations: {summary: "A subscription is 1m 30s behind its publisher"}
      - eval_time: 8m
        alertname: MassifSubscriptionDisabled
        exp_alerts:
          - exp_labels: {severity: critical, job: massif}
            exp_annotations: {summary: "An error has disabled a subscription"}
