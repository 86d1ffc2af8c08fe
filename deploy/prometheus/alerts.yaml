# Each cluster is one job, whose name begins with "quorate".
groups:
  - name: quorate
    rules:
      - alert: QuorateMemberDown
        expr: up{job=~"quorate.*"} == 0
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} is down. Check its log.'
      # A member that its supervisor restarts at once is never down for long.
      - alert: QuorateMemberRestarting
        expr: changes(process_start_time_seconds{job=~"quorate.*"}[15m]) > 4
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} keeps restarting. Check its log, and whether it runs out of memory.'
      - alert: QuorateNoMajority
        expr: 2 * sum by (job) (up{job=~"quorate.*"}) <= count by (job) (up{job=~"quorate.*"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.job }} has lost its majority. Start the missing members.'
      - alert: QuorateNoLeader
        expr: quorate_has_leader == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} has no leader. Its /health endpoint names the unreachable members.'
      - alert: QuorateStatesDiffer
        expr: max by (job) (quorate_differing_members or quorate_node_diverged_groups) > 0
        labels: { severity: critical }
        annotations:
          summary: 'The members of {{ $labels.job }} hold different states. Their logs say who differs from whom.'
      - alert: QuorateLinkMissing
        expr: |
          (count without (peer) (quorate_peer_up) or 0 * quorate_has_leader)
            < on (job) group_left () (count by (job) (quorate_has_leader) - 1)
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} is not connected to all running members. Check the network and the certificates.'
      # Under Multi-Paxos, a membership change also changes the epoch.
      - alert: QuorateLeaderChanges
        expr: |
          max by (job) (changes(quorate_epoch[15m]) > 4 unless changes(quorate_leader_changes_total[15m]) <= 4
            or changes(quorate_node_directory_leader_changes_total[15m]) > 4)
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.job }} changes its leader frequently. Check the network and the CPU.'
      - alert: QuorateOverloaded
        expr: rate(quorate_overloaded_total[2m]) > 0 or rate(quorate_node_commands_overloaded_total[2m]) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} is shedding load. Send fewer concurrent requests.'
      - alert: QuorateStoreAlmostFull
        expr: |
          etcd_mvcc_db_total_size_in_bytes{job=~"quorate.*"} / etcd_server_quota_backend_bytes > 0.8
            or quorate_kv_heap_used_bytes / quorate_kv_heap_limit_bytes > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has used more than 80 % of its space. Compact, delete keys, or raise memory and quota.'
      - alert: QuorateStoreFull
        expr: max by (job) (quorate_kv_nospace_alarm) == 1
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.job }} refuses puts. Delete keys, compact, and disarm the alarm.'
      - alert: QuorateLockServiceAlmostFull
        expr: quorate_lock_memory_used_bytes / quorate_lock_memory_limit_bytes > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has used more than 80 % of its space. Delete znodes, or give it more memory.'
      # These two cover every service that has no such alert of its own.
      - alert: QuorateStateAlmostFull
        expr: |
          (quorate_state_memory_used_bytes / quorate_state_memory_limit_bytes > 0.8
              unless (quorate_kv_nospace_alarm or quorate_lock_memory_limit_bytes or quorate_node_leaders))
            or quorate_health_state_bytes / quorate_health_state_limit_bytes > 0.8
            or quorate_health_state_records / quorate_health_state_limit_records > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The state of {{ $labels.instance }} has reached 80 % of a limit. Delete data, or add memory if that is the limit.'
      - alert: QuorateStateFull
        expr: |
          (quorate_state_memory_full == 1 unless (quorate_kv_nospace_alarm == 1 or quorate_node_is_full == 1))
            or quorate_health_state_bytes / quorate_health_state_limit_bytes > 0.99
            or quorate_health_state_records / quorate_health_state_limit_records > 0.99
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'The state of {{ $labels.instance }} cannot grow. Delete data, or add memory if that is the limit.'
      - alert: QuorateDiskAlmostFull
        expr: quorate_disk_room_bytes < 256 * 2^20 or quorate_node_disk_room_bytes < 256 * 2^20
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The disk of {{ $labels.instance }} has less than 256 MiB of room. Delete data, or free some space.'
      - alert: QuorateDiskFull
        expr: quorate_disk_full == 1 or quorate_node_disk_full == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'The disk of {{ $labels.instance }} is full, so it refuses growth. Delete data, or free some space.'
      - alert: QuorateSnapshotsFailing
        expr: increase(quorate_snapshots_failed_total[15m]) > 0 or increase(quorate_node_snapshots_failed_total[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: 'Snapshots fail on {{ $labels.instance }}, so its journal cannot shrink. Its log names the cause.'
      - alert: QuorateCertificateExpiring
        expr: quorate_certificate_expiring == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'A {{ $labels.use }} certificate of {{ $labels.instance }} expires soon. Renew the one that its log names.'
      - alert: QuorateCertificateExpiryImminent
        expr: |
          quorate_certificate_expiry_timestamp_seconds - time() < 3 * 86400 and quorate_certificate_expiring == 1
            or quorate_certificate_expiry_timestamp_seconds < time()
        labels: { severity: critical }
        annotations:
          summary: 'A {{ $labels.use }} certificate of {{ $labels.instance }} has expired, or will within three days. Renew it now.'
      - alert: QuorateRedisConflict
        expr: max by (job) (quorate_health_redis_groups_in_conflict) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'A Redis group of {{ $labels.job }} has a conflict. Decide it with SENTINEL RESOLVE.'
      - alert: QuorateMemoryHigh
        expr: process_resident_memory_bytes / quorate_memory_limit_bytes > 0.9
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} uses more than 90 % of its memory. Raise its memory limit.'
      - alert: QuorateMemberSlow
        expr: |
          max by (job, instance, cause) (
            quorate_slow == 1 or quorate_node_slow == 1
              or label_replace(quorate_clock_offset_seconds != 0 or quorate_node_clock_offset_seconds != 0, "cause", "wall-clock", "", "")
          )
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The {{ $labels.cause }} of {{ $labels.instance }} is far from those of the others. Its log has the figures.'
      - alert: QuorateSlowDisk
        expr: |
          quantile_over_time(0.5, quorate_journal_last_sync_seconds[5m]) > 0.1 and changes(quorate_journal_syncs_total[2m]) > 0
            or quantile_over_time(0.5, quorate_node_journal_last_sync_seconds[5m]) > 0.1 and changes(quorate_node_journal_syncs_total[2m]) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Syncs of {{ $labels.instance }} take more than 100 ms. Check what else uses its disk.'
      - alert: QuorateApplyBacklog
        expr: quorate_queue_unapplied > 1000 or quorate_node_unapplied_entries > 1000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} applies entries more slowly than they are committed. Send fewer or cheaper commands.'
      - alert: QuorateEventLoopLate
        expr: quantile_over_time(0.9, nodejs_eventloop_lag_seconds{job=~"quorate.*"}[5m]) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Timers of {{ $labels.instance }} are more than 500 ms late. Give it more CPU.'
      - alert: QuorateDiskStalled
        expr: quorate_disk_stalled == 1 or quorate_node_disk_stalled == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'The disk of {{ $labels.instance }} completes no writes, so it refuses calls. Check that disk.'
      - alert: QuorateEngineSlow
        expr: |
          quorate_engine_wait_seconds > 0 or quorate_node_engine_wait_seconds > 0 or quorate_node_database_write_stalled == 1
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: 'The engine of {{ $labels.instance }} does not keep up with its writes. Check its log and its disk.'
      - alert: QuorateEngineErrors
        expr: increase(quorate_node_database_errors_total[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: 'A flush or a compaction has failed on {{ $labels.instance }}. Its log names the cause.'
      - alert: QuorateEngineDiskAlmostFull
        expr: quorate_engine_free_bytes < 256 * 2^20 or quorate_node_engine_free_bytes < 256 * 2^20
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'The engine of {{ $labels.instance }} has less than 256 MiB of room. Delete data, or free some space.'
      - alert: QuorateEngineDamaged
        expr: quorate_engine_damaged == 1 or quorate_node_engine_damaged == 1 or quorate_node_database_damaged == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'The engine of {{ $labels.instance }} is damaged, and has not been replaced. Its log says what to do.'
      # Damage that is found before the first scrape of a process shows as no increase.
      - alert: QuorateDamageFound
        expr: |
          increase(quorate_damage_found_total[1h]) > 0 or increase(quorate_node_damage_found_total[1h]) > 0
            or (quorate_damage_found_total or quorate_node_damage_found_total) > 0 and time() - process_start_time_seconds < 3600
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has found damaged data. Its log says whether that was repaired. Check its disk.'
      - alert: QuorateSelfRepaired
        expr: |
          time() - (quorate_last_self_repair_timestamp_seconds > 0 or quorate_node_last_self_repair_timestamp_seconds > 0) < 3600
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has had its damaged data replaced. Check its disk.'
      - alert: QuorateRepairRefused
        expr: increase(quorate_repairs_refused_total[5m]) > 0 or increase(quorate_node_repairs_refused_total[5m]) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has refused or put off the repair of a peer. The log of that peer gives the reason.'
      - alert: QuorateChangeOverdue
        expr: max by (job) (quorate_overdue_changes or quorate_node_overdue_changes) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'A repair or membership change of {{ $labels.job }} has not finished. The status page says what it waits for.'
  - name: quorate-nodes
    rules:
      # A node counts the others that it cannot reach as down, so only what all nodes see is certain.
      - alert: QuorateGroupsWithoutQuorum
        expr: min by (job) (quorate_node_groups{health="no-quorum"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Groups of {{ $labels.job }} have no quorum. Start the missing nodes.'
      - alert: QuorateGroupsAtRisk
        expr: max by (job) (sum without (health) (quorate_node_groups{health=~"at-risk|under-replicated"})) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'Groups of {{ $labels.job }} would not survive what they should. The list of groups gives the reason.'
      - alert: QuorateNoDirectoryLeader
        expr: quorate_node_directory_has_leader == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} knows no leader of the directory, so it learns of no new groups. Check its links.'
      - alert: QuorateNodeLinkMissing
        expr: |
          quorate_node_nodes{state="up"}
            < on (job) group_left () count by (job) (quorate_node_nodes{state="up"})
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} is not connected to all running nodes. The list of nodes names the others in cutFrom.'
      - alert: QuorateReplicaFailed
        expr: quorate_node_replicas{state="failed"} > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'A replica on {{ $labels.instance }} has failed, and has not been replaced. Check its log.'
      - alert: QuorateNodeAlmostFull
        expr: |
          quorate_node_record_bytes / quorate_node_quota_bytes > 0.8
            or (quorate_state_memory_used_bytes / quorate_state_memory_limit_bytes > 0.8 and quorate_node_leaders)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has used more than 80 % of its quota or memory. Delete data, or add a node.'
      - alert: QuorateNodeFull
        expr: quorate_node_is_full == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} refuses growth. Delete data, or give it more quota, memory or disk space.'
      - alert: QuorateTableErrors
        expr: |
          sum by (job, instance) (rate(quorate_table_errors_total{error=~"InternalServerError|ServiceUnavailable"}[2m]))
            / sum by (job, instance) (rate(quorate_table_requests_total[2m])) > 0.01
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'More than 1 % of the requests to {{ $labels.instance }} fail with a server error. Check its log.'
