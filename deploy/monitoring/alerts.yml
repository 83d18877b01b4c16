# Alert rules for Prometheus. They expect scrape jobs whose names begin with "massif", one for each
# cluster. docs/operations/monitoring.md says what to do about each; alerts-test.yml tests them.
groups:
  - name: massif-availability
    rules:
      - alert: MassifNodeDown
        expr: up{job=~"massif.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer Prometheus"
      - alert: MassifNodeCannotServe
        expr: massif_healthy == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot serve SQL; its /health says why"
      - alert: MassifRangesUnavailable
        expr: massif_ranges_unavailable > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} reaches no quorum of {{ $value }} ranges"
      - alert: MassifRangesUnderReplicated
        expr: sum by (job) (massif_ranges_under_replicated) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} ranges lack a replica"
      - alert: MassifPeersLost
        # What Prometheus cannot reach either is MassifNodeDown.
        expr: massif_peers_down > on (job) group_left sum by (job) (1 - up)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach {{ $value }} members"
      - alert: MassifLinkDown
        expr: massif_detours > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} reaches {{ $value }} of the other nodes only through a third"
      - alert: MassifNodeStalled
        expr: max_over_time(massif_store_stalled[5m]) == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} stalled and gave up its leases"
      - alert: MassifNodeRestarting
        expr: changes(process_start_time_seconds{job=~"massif.*"}[15m]) > 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} started {{ $value }} times in 15 minutes"

  - name: massif-capacity
    rules:
      - alert: MassifDiskLow
        expr: massif_disk_available_bytes / massif_disk_capacity_bytes < 0.15
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left"
      - alert: MassifDiskAlmostFull
        expr: massif_disk_available_bytes / massif_disk_capacity_bytes < 0.05
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left"
      - alert: MassifDiskFilling
        expr: >-
          massif_disk_available_bytes / massif_disk_capacity_bytes < 0.5
          and predict_linear(massif_disk_available_bytes[1h], 4 * 3600) < 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "At this rate the disk of {{ $labels.instance }} is full within 4 hours"
      - alert: MassifConnectionsNearLimit
        expr: massif_sql_connections / massif_sql_connections_max > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its SQL connections in use"
      - alert: MassifOpenFilesNearLimit
        expr: process_open_fds{job=~"massif.*"} / process_max_fds > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its file descriptors in use"
      - alert: MassifOverloaded
        expr: rate(massif_admission_refusals_total[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is overloaded and refuses long statements"
      - alert: MassifProcessorsBusy
        # The machine is full, whoever fills it; or the container is; or, where neither is known, the process.
        expr: >-
          1 - rate(massif_machine_idle_seconds_total[2m]) / massif_processors > 0.9
          or rate(massif_container_cpu_seconds_total[2m]) / massif_processors > 0.9
          or rate(process_cpu_seconds_total[2m]) / massif_processors > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The processors of {{ $labels.instance }} are {{ $value | humanizePercentage }} busy"
      - alert: MassifGarbageCollectionHigh
        # Concurrent cycles run beside the statements, so only pauses count.
        expr: >-
          sum without (gc) (rate(jvm_gc_collection_seconds_sum{job=~"massif.*", gc!~".*Cycles"}[5m])) > 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time collecting garbage"

  - name: massif-setup
    rules:
      - alert: MassifCertificateExpiring
        expr: massif_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} expires within 14 days"
      - alert: MassifCertificatesRefused
        expr: massif_certificate_reload_failed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses its new certificate files"
      - alert: MassifCertificateRevoked
        expr: massif_certificate_revoked == 1
        labels: {severity: critical}
        annotations:
          summary: "The certificate of {{ $labels.instance }} is revoked"
      - alert: MassifPartlyEncrypted
        expr: massif_store_encrypted == 0 and on (job) max by (job) (massif_store_encrypted) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not encrypted, but other nodes are"
      - alert: MassifTimeZoneRulesDiffer
        expr: max by (job) (massif_peers_with_other_time_zone_rules) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The nodes have different time-zone rules"
      - alert: MassifIcuVersionsDiffer
        expr: max by (job) (massif_peers_with_other_icu) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The nodes have different versions of ICU"

  - name: massif-backups
    rules:
      - alert: MassifBackupFailed
        expr: sum by (job) (increase(massif_jobs_failed_total{kind="backup"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A backup has failed within the last hour"
      - alert: MassifBackupOverdue
        expr: >-
          time() - max by (job) (massif_backup_last_success_timestamp_seconds)
          > (max by (job) (massif_backup_alert_age_seconds) > 0)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No backup has succeeded for {{ $value | humanizeDuration }}"
      - alert: MassifNeverBackedUp
        # The oldest process stands for the age of the cluster.
        expr: >-
          max by (job) (massif_backup_ever_succeeded) == 0
          and time() - min by (job) (process_start_time_seconds) > (max by (job) (massif_backup_alert_age_seconds) > 0)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No backup has ever succeeded"
      - alert: MassifScheduleFailing
        expr: max by (job) (massif_backup_schedules_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The last run of {{ $value }} backup schedules did not succeed"
      - alert: MassifScheduleOverdue
        expr: max by (job) (massif_backup_schedules_overdue) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The next run of {{ $value }} backup schedules has not begun in time"
      - alert: MassifScheduleCleanupFailing
        expr: max by (job) (massif_backup_schedules_cleanup_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} backup schedules cannot delete their old backups"

  - name: massif-ttl
    rules:
      - alert: MassifTtlFailing
        expr: max by (job) (massif_ttl_tables_failing) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The last TTL job of {{ $value }} tables has failed"
      - alert: MassifTtlLagging
        expr: max by (job) (massif_ttl_lag_seconds) > 6 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A table is over 6 hours behind the schedule of its TTL"

  - name: massif-storage
    rules:
      - alert: MassifSlowDisk
        expr: histogram_quantile(0.99, rate(massif_raft_log_sync_seconds_bucket[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One in 100 syncs of the Raft log of {{ $labels.instance }} takes over 250 ms"
      - alert: MassifWritesStalled
        expr: rate(massif_rocksdb_write_stall_seconds_total[5m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Compactions of {{ $labels.instance }} do not keep up with its writes"
      - alert: MassifStorageErrors
        expr: massif_rocksdb_background_errors_total > 0
        labels: {severity: critical}
        annotations:
          summary: "A flush or compaction of {{ $labels.instance }} failed"
      - alert: MassifReplicasDiverged
        expr: max by (job) (massif_diverged_ranges) > 0
        labels: {severity: critical}
        annotations:
          summary: "The replicas of {{ $value }} ranges differ and were not repaired"
      - alert: MassifReplicaReplaced
        expr: sum by (job) (increase(massif_replica_checks_total{outcome="repaired"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A replica differed from the others and was replaced"
      - alert: MassifStoreDamaged
        expr: massif_store_damaged + massif_replicas_rebuilding > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has not got over a corrupt file"
      - alert: MassifWritesRefused
        expr: max by (job) (massif_writes_refused) > 0
        labels: {severity: critical}
        annotations:
          summary: "Writes are refused because disks are full"
      - alert: MassifSnapshotsFailing
        expr: >-
          rate(massif_snapshots_sent_total{outcome="failed"}[5m]) > 0
          unless ignoring (outcome) rate(massif_snapshots_sent_total{outcome="ok"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "No snapshot of {{ $labels.instance }} arrives"

  - name: massif-sql
    rules:
      - alert: MassifInternalErrors
        expr: sum by (job) (increase(massif_sql_errors_total{sqlstate=~"XX.*"}[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Statements fail with internal errors"
      - alert: MassifContention
        expr: >-
          sum by (job) (rate(massif_sql_errors_total{sqlstate=~"40001|40P01"}[5m]))
          / sum by (job) (rate(massif_transactions_total[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the transactions end in a conflict"
      - alert: MassifOldPreparedTransaction
        expr: max by (job) (massif_prepared_transaction_age_seconds) > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A transaction has been prepared for {{ $value | humanizeDuration }}, and keeps its locks"

  - name: massif-change-streams
    rules:
      - alert: MassifSlotLagging
        expr: max by (job) (massif_replication_slot_lag_ratio) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A replication slot has used {{ $value | humanizePercentage }} of the lag that it may have"
      - alert: MassifSlotLost
        expr: max by (job) (massif_replication_slots_lost) > 0
        labels: {severity: critical}
        annotations:
          summary: "A replication slot is lost, and its consumer needs a new snapshot"
      - alert: MassifSubscriptionFailing
        expr: sum by (job) (massif_subscriptions_failing) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A subscription does not get past an error"
      - alert: MassifSubscriptionLagging
        expr: max by (job) (massif_subscription_lag_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A subscription is {{ $value | humanizeDuration }} behind its publisher"
      - alert: MassifSubscriptionDisabled
        expr: sum by (job) (increase(massif_jobs_failed_total{kind="subscription"}[1h])) > 0
        labels: {severity: critical}
        annotations:
          summary: "An error has disabled a subscription"
