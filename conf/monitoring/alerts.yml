# Prometheus's alerts for a Tidemark cluster whose nodes are the targets of one job that is called tidemark or
# tidemark-something; docs/metrics.md tells what each metric is,
# and docs/operations.md has a section on each alert: what it means and what to do.
# critical: clients are, or will soon be, refused. warning: one more fault and they will be.
groups:
  - name: tidemark
    rules:
      - alert: TidemarkNodeDown
        expr: up{job=~"tidemark.*"} == 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} does not answer'
          description: 'The cluster goes on as long as a majority of its nodes does. Start the node again; its log says why it ended.'

      - alert: TidemarkNoLeader
        # A node that tells nothing counts as one that does not lead. It may do so all the same: then others are ready.
        expr: >-
          sum by (job) (tidemark_leader or 0 * up{job=~"tidemark.*"}) == 0
          unless on (job) max by (job) (tidemark_ready) == 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: 'No node of {{ $labels.job }} leads'
          description: 'Nothing can be committed or read. See that a majority of the nodes runs, and that they reach each other on their raft ports.'

      - alert: TidemarkNodeNotReady
        expr: tidemark_ready == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} runs and cannot answer reads'
          description: 'Its /health/ready says why: it still starts, is cut off from the others, or is no member of its cluster.'

      - alert: TidemarkTrouble
        expr: tidemark_troubles > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has something to say'
          description: 'Its /api/v1/cluster and "tidemark cluster status" tell what needs a person''s eye.'

      - alert: TidemarkRefusesRequests
        # Without what a client is refused for a limit of its own. Those of positions are no_space, and the others busy.
        expr: >-
          sum by (instance, reason) (rate(tidemark_errors_total{reason=~"unavailable|outcome_unknown|internal"}[2m])) > 0
          or sum by (instance, reason) (rate(tidemark_errors_total{reason="no_space"}[2m]))
          - on (instance) group_left () sum by (instance) (rate(tidemark_limit_refusals_total{limit=~"ACCOUNT.positionsMax|newPositionsPerHourPerAddressMax"}[2m])) > 0.01
          or sum by (instance, reason) (rate(tidemark_errors_total{reason="busy"}[2m]))
          - on (instance) group_left () sum by (instance) (rate(tidemark_limit_refusals_total{limit=~".*(Second|Account).*"}[2m])) > 0.01
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} goes on refusing requests: {{ $labels.reason }}'
          description: 'busy: more comes than the log takes. unavailable: there is no leader or no majority. no_space: a disk or the table is full. internal: see the node''s log.'

      - alert: TidemarkCommitsSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(tidemark_commit_seconds_bucket[5m]))) > 0.25
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Commits through {{ $labels.instance }} take {{ $value | humanizeDuration }}'
          description: 'Compare tidemark_log_write_seconds of the nodes: a slow disk of the leader or of a majority is the usual reason.'

      - alert: TidemarkFollowerBehind
        expr: tidemark_follower_lag_entries > 10000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.follower }} is {{ $value | humanize }} log entries behind'
          description: 'It is down, cut off, or slower than the others. Until it has caught up the cluster bears one fault less.'

      - alert: TidemarkTableFull
        expr: tidemark_table_filled_ratio > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The table of {{ $labels.instance }} is {{ $value | humanizePercentage }} full'
          description: 'At 100 % commits create no position any more. Delete groups that are gone, or give all nodes more memory or a greater positionsMax.'

      - alert: TidemarkTablesDiffer
        # Nodes can be compared while they have applied the same entries: when nothing is committed for a while.
        expr: >-
          max by (job) (tidemark_table_hash) != min by (job) (tidemark_table_hash)
          and max by (job) (tidemark_applied_index) == min by (job) (tidemark_applied_index)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The nodes of {{ $labels.job }} hold different offsets'
          description: 'They have applied the same entries, and the hashes of their tables differ. "tidemark cluster status" shows which node is alone.'

      - alert: TidemarkLeaderChangesOften
        expr: increase(tidemark_leader_changes_total[15m]) > 5
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has seen {{ $value | humanize }} leaders in a quarter of an hour'
          description: 'Pauses or a bad network. On slow or overbooked machines raise electionTimeoutMillis and electionJitterMillis.'

      - alert: TidemarkSnapshotsOld
        expr: tidemark_snapshot_age_seconds > 300
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has written no snapshot for {{ $value | humanizeDuration }}'
          description: 'Its log grows, and consumerOffset.json is old. The node''s trouble says why; mostly its disk is full.'

      - alert: TidemarkLogDiskFull
        # Two half hours in a row, since one large file is no trend; or it goes fast. A node that starts does not know yet what is free (NaN).
        expr: >-
          tidemark_log_disk_free_bytes < 1073741824
          or (predict_linear((tidemark_log_disk_free_bytes >= 0)[30m:1m], 4 * 3600) < 0
          and predict_linear((tidemark_log_disk_free_bytes >= 0)[30m:1m] offset 30m, 4.5 * 3600) < 0)
          or predict_linear((tidemark_log_disk_free_bytes >= 0)[10m:1m], 20 * 60) < 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'The log''s disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left, or will have in 4 hours'
          description: 'At logFreeBytesMin the leader refuses all commits. Free some space.'
