# Each cluster is one job, whose name begins with "quorate".
groups:
  - name: quorate
    rules:
      - alert: QuorateMemberDown
        expr: up{job=~"quorate.*"} == 0
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} does not answer. Look at its log.'
      - alert: QuorateNoMajority
        expr: 2 * sum by (job) (up{job=~"quorate.*"}) <= count by (job) (up{job=~"quorate.*"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'No majority of {{ $labels.job }} answers. Start the missing members.'
      - alert: QuorateNoLeader
        expr: quorate_has_leader == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} knows no leader. Its /health names the members that it misses.'
      - alert: QuorateLinkMissing
        expr: |
          (count without (peer) (quorate_peer_up) or 0 * quorate_has_leader)
            < on (job) group_left () (count by (job) (quorate_has_leader) - 1)
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} is not connected to all running members. Check the network and the certificates.'
      - alert: QuorateLeaderChanges
        expr: max by (job) (changes(quorate_epoch[15m])) > 4
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.job }} elects again and again. Check the network and the processor time.'
      - alert: QuorateOverloaded
        expr: rate(quorate_overloaded_total[2m]) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} refuses requests. Send fewer at a time.'
      - alert: QuorateSlowDisk
        expr: quantile_over_time(0.5, quorate_journal_last_sync_ms[5m]) > 100 and changes(quorate_journal_syncs[2m]) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Syncs of {{ $labels.instance }} take more than 100 ms. Look for other users of its disk.'
      - alert: QuorateApplyBacklog
        expr: quorate_queue_unapplied > 1000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} applies entries more slowly than they are committed. Send fewer or cheaper commands.'
      - alert: QuorateEventLoopLate
        expr: quantile_over_time(0.9, nodejs_eventloop_lag_seconds{job=~"quorate.*"}[5m]) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Timers of {{ $labels.instance }} are more than 500 ms late. Give it more processor time.'
