# Prometheus alerts for a Tidemark cluster. Its nodes must be the targets of one job whose name starts with "tidemark".
# docs/operating/alerts.md has a runbook for each alert, and docs/reference/metrics.md describes the metrics.
# critical: requests are being rejected, or soon will be. warning: one more fault may cause that.
groups:
  - name: tidemark
    rules:
      - alert: TidemarkNodeDown
        expr: up{job=~"tidemark.*"} == 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} cannot be scraped'
          description: 'The cluster stays available while a majority of its nodes is running. Check the log of this node for why it exited, then start it.'
          runbook: docs/operating/alerts.md#tidemarknodedown

      - alert: TidemarkNoLeader
        # A node that cannot be scraped counts as a non-leader. If it does lead, other nodes are ready and nothing fires.
        expr: >-
          sum by (job) (tidemark_leader or 0 * up{job=~"tidemark.*"}) == 0
          unless on (job) max by (job) (tidemark_ready) == 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }} has no leader'
          description: 'Commits and linearizable reads fail. Check that a majority of the nodes is running and that they can reach each other on their Raft ports.'
          runbook: docs/operating/alerts.md#tidemarknoleader

      - alert: TidemarkNodeNotReady
        expr: tidemark_ready == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is running but not ready'
          description: 'The node cannot serve linearizable reads. /health/ready gives the reason: the node is starting, partitioned or not a member.'
          runbook: docs/operating/alerts.md#tidemarknodenotready

      - alert: TidemarkTrouble
        expr: tidemark_troubles > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has active warnings'
          description: 'Run "tidemark cluster status" or open /api/v1/cluster to see them.'
          runbook: docs/operating/alerts.md#tidemarktrouble

      - alert: TidemarkRefusesRequests
        # Subtracts rejections for per-client limits. Position limits count as no_space, and the others as busy.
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
          summary: '{{ $labels.instance }} keeps rejecting requests: {{ $labels.reason }}'
          description: 'busy: the Raft log cannot keep up. unavailable: no leader or no majority. no_space: a disk or the table is full. outcome_unknown: the leader keeps changing. internal: see the node log.'
          runbook: docs/operating/alerts.md#tidemarkrefusesrequests

      - alert: TidemarkCommitsSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(tidemark_commit_seconds_bucket[5m]))) > 0.25
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'p99 commit latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}'
          description: 'Compare tidemark_log_write_seconds across the nodes. The usual cause is a slow disk on the leader or on a majority.'
          runbook: docs/operating/alerts.md#tidemarkcommitsslow

      - alert: TidemarkFollowerBehind
        expr: tidemark_follower_lag_entries > 10000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.follower }} is {{ $value | humanize }} log entries behind'
          description: 'The follower is down, partitioned or too slow. Until it catches up, the cluster tolerates one failure fewer.'
          runbook: docs/operating/alerts.md#tidemarkfollowerbehind

      - alert: TidemarkFollowerStalled
        expr: tidemark_stalled_followers > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Followers of {{ $labels.instance }} make no progress'
          description: 'The leader names them in "tidemark cluster status". Until they catch up, the cluster tolerates fewer failures.'
          runbook: docs/operating/alerts.md#tidemarkfollowerstalled

      - alert: TidemarkTableFull
        expr: tidemark_table_filled_ratio > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The table of {{ $labels.instance }} is {{ $value | humanizePercentage }} full'
          description: 'At 100%, commits cannot create positions. Delete unused groups, or raise the heap or positionsMax on all nodes.'
          runbook: docs/operating/alerts.md#tidemarktablefull

      - alert: TidemarkTablesDiffer
        # Hashes are comparable only at the same applied index, so this can fire only while the cluster is idle.
        expr: >-
          max by (job) (tidemark_table_hash) != min by (job) (tidemark_table_hash)
          and max by (job) (tidemark_applied_index) == min by (job) (tidemark_applied_index)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The nodes of {{ $labels.job }} have different offsets'
          description: 'The nodes have applied the same log entries, but their table hashes differ. "tidemark cluster status" shows which node differs.'
          runbook: docs/operating/alerts.md#tidemarktablesdiffer

      - alert: TidemarkLeaderChangesOften
        expr: increase(tidemark_leader_changes_total[15m]) > 5
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} saw {{ $value | humanize }} leader changes in 15 minutes'
          description: 'Look for host pauses or packet loss. On slow or overcommitted machines, raise electionTimeoutMillis and electionJitterMillis.'
          runbook: docs/operating/alerts.md#tidemarkleaderchangesoften

      - alert: TidemarkSnapshotsOld
        expr: tidemark_snapshot_age_seconds > 300
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has written no snapshot for {{ $value | humanizeDuration }}'
          description: 'The Raft log is growing and consumerOffset.json is out of date. "tidemark cluster status" gives the reason, usually a full disk.'
          runbook: docs/operating/alerts.md#tidemarksnapshotsold

      - alert: TidemarkLogDiskFull
        # The 4-hour forecast must hold for two consecutive half hours, so that one large file does not trigger it. The
        # last clause catches fast growth. ">= 0" drops the NaN that a starting node reports.
        expr: >-
          tidemark_log_disk_free_bytes < 1073741824
          or (predict_linear((tidemark_log_disk_free_bytes >= 0)[30m:1m], 4 * 3600) < 0
          and predict_linear((tidemark_log_disk_free_bytes >= 0)[30m:1m] offset 30m, 4.5 * 3600) < 0)
          or predict_linear((tidemark_log_disk_free_bytes >= 0)[10m:1m], 20 * 60) < 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'The Raft log disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B free, now or projected within 4 hours'
          description: 'Below logFreeBytesMin, the leader rejects all commits. Free some disk space.'
          runbook: docs/operating/alerts.md#tidemarklogdiskfull

      - alert: TidemarkBrokerDetached
        # Only ready nodes count: a node that is cut off or has no leader sees no broker's writes.
        expr: max by (job, broker) (tidemark_broker_attached and on (job, instance) tidemark_ready == 1) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'Broker {{ $labels.broker }} is detached from {{ $labels.job }}'
          description: 'The broker is down or cannot write to Tidemark; its broker.log says why. If it is retired, run "tidemark brokers forget".'
          runbook: docs/operating/alerts.md#tidemarkbrokerdetached

      - alert: TidemarkBrokerPositionsRejected
        expr: max by (job, broker) (tidemark_broker_skipped_positions and on (job, instance) tidemark_ready == 1) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }} rejects {{ $value | humanize }} of the positions of broker {{ $labels.broker }}'
          description: 'Only the broker stores those positions. Its broker.log names them and gives the reason.'
          runbook: docs/operating/alerts.md#tidemarkbrokerpositionsrejected

      - alert: TidemarkBrokerNotice
        # The plug-in repeats the notice of a lasting condition every 10 minutes, so the alert lasts too.
        expr: min by (job, broker, kind) (tidemark_broker_notice_age_seconds and on (job, instance) tidemark_ready == 1) < 3600
        labels:
          severity: warning
        annotations:
          summary: 'Broker {{ $labels.broker }} reports {{ $labels.kind }} to {{ $labels.job }}'
          description: '"tidemark brokers list" shows the notice, with its cause and remedy.'
          runbook: docs/operating/alerts.md#tidemarkbrokernotice

      - alert: TidemarkGroupStalled
        expr: max by (job, group) (tidemark_group_status{status="STALLED"} and on (job, instance) tidemark_ready == 1) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Group {{ $labels.group }} is stalled in {{ $labels.job }}'
          description: 'Its consumers are running or hidden by a proxy, but the offset of a queue does not move. "tidemark groups describe GROUP --status stalled" names the queue.'
          runbook: docs/operating/alerts.md#tidemarkgroupstalled

      - alert: TidemarkGroupStopped
        # A group whose consumers keep crashing alternates between both statuses.
        expr: >-
          max by (job, group) (tidemark_group_status{status=~"STOPPED|STALLED"} and on (job, instance) tidemark_ready == 1)
          and on (job, group) max_over_time(tidemark_group_status{status="STOPPED"}[3m])
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Group {{ $labels.group }} has lag and no consumers in {{ $labels.job }}'
          description: 'Start its consumers. If the group or one of its topics is retired, delete those offsets.'
          runbook: docs/operating/alerts.md#tidemarkgroupstopped
