# Prometheus alerts for Tidemark. The nodes of a cluster must be the targets of one job whose name starts with "tidemark".
# The labels job and namespace identify a cluster, so every rule keeps both. The label namespace may be absent.
# docs/operating/troubleshooting.md has a runbook for each alert, and docs/reference/metrics.md describes the metrics.
# critical: requests are being rejected, or soon will be. warning: one more fault may cause that, or a group needs care.
groups:
  # One group, because each rule reads the results of the rules above it.
  - name: tidemark
    rules:
      # Like up, but a target that vanishes stays at 0: for 7 days, or until the leader counts no more members than there
      # are targets. A new leader counts only the members that have responded, and reports the others as stalled.
      - record: tidemark:up
        expr: >-
          up{job=~"tidemark.*"}
          or on (job, namespace, instance) (
          0 * tidemark:up and on (job, namespace, instance) max_over_time(up{job=~"tidemark.*"}[7d])
          unless on (job, namespace) (
          count by (job, namespace) (up{job=~"tidemark.*"})
          >= count by (job, namespace) (tidemark_follower_lag_entries or tidemark_leader == 1)
          and on (job, namespace) (min_over_time(tidemark_leader[1m]) == 1 and tidemark_stalled_followers == 0)))

      # 1 if a node has been scraped and ready for two minutes, which is long enough for its rates and samples. Else 0.
      - record: tidemark:settled
        expr: >-
          min by (job, namespace, instance) (
          0 * tidemark:up and on (job, namespace, instance) (
          min_over_time(tidemark:up[2m]) == 0 or min_over_time(tidemark_ready[2m]) == 0 or process_uptime_seconds < 120)
          or tidemark:up)

      # The following rules list the firing alerts whose data is missing. An alert includes its own entries, and so ends
      # only when data shows that the fault is over. The entries have the value 0, which the summaries leave out.
      - record: tidemark:held_node_alerts
        # A restart also resets the age of the snapshot.
        expr: >-
          0 * max without (alertstate) (
          ALERTS{alertname=~"Tidemark.*", alertstate="firing"} and on (job, namespace, instance) tidemark:settled == 0
          or ALERTS{alertname="TidemarkSnapshotsOld", alertstate="firing"}
          and on (job, namespace, instance) process_uptime_seconds < 420)

      - record: tidemark:held_follower_alerts
        # Only a leader reports on followers. After 6 minutes, the alerts of a new leader have fired.
        expr: >-
          0 * max without (alertstate) (ALERTS{alertname=~"TidemarkFollower.*", alertstate="firing"})
          and on (job, namespace) tidemark:up
          unless on (job, namespace) (
          min_over_time(tidemark_leader[6m]) == 1 and on (job, namespace, instance) tidemark:settled == 1)

      - record: tidemark:held_table_alerts
        # Held until all hashes are equal. A busy cluster cannot show that, so the restart of a replaced node counts too.
        expr: >-
          0 * max without (alertstate) (ALERTS{alertname="TidemarkTablesDiffer", alertstate="firing"})
          and on (job, namespace) (
          tidemark:settled == 0
          or max by (job, namespace) (tidemark_table_hash) != min by (job, namespace) (tidemark_table_hash)
          unless max by (job, namespace) (process_start_time_seconds{job=~"tidemark.*"})
          > max by (job, namespace) (ALERTS_FOR_STATE{alertname="TidemarkTablesDiffer"}))

      - record: tidemark:held_broker_alerts
        expr: >-
          0 * max without (alertstate) (ALERTS{alertname=~"TidemarkBroker.*|TidemarkRunningGroupsOmitted", alertstate="firing"})
          and on (job, namespace) max by (job, namespace) (tidemark:settled) == 0

      - record: tidemark:held_group_alerts
        # In this order: no node has data, or a broker has just started to measure from zero; the group is unknown, or
        # has just been; it has no series while a broker is detached; a message waits, but its age was not reported.
        expr: >-
          0 * max without (alertstate) (
          ALERTS{alertname=~"TidemarkGroup.*", alertstate="firing"} and on (job, namespace) (
          max by (job, namespace) (tidemark:settled) == 0
          or (changes(tidemark_broker_attached[2m]) > 0 or changes(tidemark_broker_epoch[2m]) > 0)
          and on (job, namespace, instance) tidemark:settled == 1)
          or ALERTS{alertname=~"TidemarkGroup.*", alertstate="firing"} and on (job, namespace, group) (
          max_over_time(tidemark_group_unknown_seconds[2m]) and on (job, namespace, instance) tidemark:settled == 1)
          or ALERTS{alertname=~"TidemarkGroup.*", alertstate="firing"} and on (job, namespace) (
          tidemark_broker_attached == 0 and on (job, namespace, instance) tidemark:settled == 1)
          unless on (job, namespace, group) tidemark_group_status
          or ALERTS{alertname="TidemarkGroupFarBehind", alertstate="firing"} and on (job, namespace, group) (
          tidemark_group_status{status=~"STALLED|STOPPED|LAGGING"} and on (job, namespace, instance) tidemark:settled == 1
          unless on (job, namespace, instance, group) tidemark_group_lag_seconds))

      - alert: TidemarkClusterMissing
        # The Helm chart replaces this expression, because it knows which cluster to expect.
        expr: >-
          max by (job, namespace) (max_over_time(up{job=~"tidemark.*"}[7d]))
          unless on (job, namespace) up{job=~"tidemark.*"}
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }} has no scrape targets'
          description: 'Prometheus finds none of its nodes. On Kubernetes, all pods are pending or deleted, or the ServiceMonitor does not apply.'
          runbook: docs/operating/troubleshooting.md#tidemarkclustermissing

      - alert: TidemarkNodeDown
        expr: tidemark:up == 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} cannot be scraped'
          description: 'The cluster stays available while a majority of its nodes is running. Check the log of this node for why it exited, then start it.'
          runbook: docs/operating/troubleshooting.md#tidemarknodedown

      - alert: TidemarkNoLeader
        # A node that cannot be scraped counts as a non-leader. If it does lead, other nodes are ready and nothing fires.
        expr: >-
          sum by (job, namespace) (tidemark_leader or 0 * tidemark:up) == 0
          unless on (job, namespace) max by (job, namespace) (tidemark_ready) == 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }} has no leader'
          description: 'Commits and linearizable reads fail. Check that a majority of the nodes is running and that they can reach each other on their Raft ports.'
          runbook: docs/operating/troubleshooting.md#tidemarknoleader

      - alert: TidemarkClusterSplit
        # A deposed leader is ready for a few seconds at most.
        expr: >-
          count by (job, namespace) (tidemark_leader == 1 and tidemark_ready == 1) > 1
          or max by (job, namespace) (ALERTS{alertname="TidemarkClusterSplit", alertstate="firing"})
          and on (job, namespace) tidemark:settled == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }} is split into several clusters'
          description: 'Each takes commits, as after a restore on several hosts. Keep one cluster, empty the other nodes and add them to it.'
          runbook: docs/operating/troubleshooting.md#tidemarkclustersplit

      - alert: TidemarkNodeNotReady
        expr: >-
          tidemark_ready == 0
          or on (job, namespace, instance) tidemark:held_node_alerts{alertname="TidemarkNodeNotReady"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is running but not ready'
          description: 'The node cannot serve linearizable reads. /health/ready gives the reason: the node is starting, partitioned or not a member.'
          runbook: docs/operating/troubleshooting.md#tidemarknodenotready

      - alert: TidemarkTrouble
        expr: >-
          tidemark_troubles > 0
          or on (job, namespace, instance) tidemark:held_node_alerts{alertname="TidemarkTrouble"}
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has active warnings'
          description: 'Run "tidemark cluster status" or open /api/v1/cluster to see them.'
          runbook: docs/operating/troubleshooting.md#tidemarktrouble

      - alert: TidemarkRefusesRequests
        # Subtracts rejections for per-client limits. Position limits count as no_space, and the others as busy.
        expr: >-
          sum by (job, namespace, instance, reason) (rate(tidemark_errors_total{reason=~"unavailable|outcome_unknown|internal"}[2m])) > 0
          or sum by (job, namespace, instance, reason) (rate(tidemark_errors_total{reason="no_space"}[2m]))
          - on (job, namespace, instance) group_left ()
          sum by (job, namespace, instance) (rate(tidemark_limit_refusals_total{limit=~"ACCOUNT.positionsMax|newPositionsPerHourPerAddressMax"}[2m])) > 0.01
          or sum by (job, namespace, instance, reason) (rate(tidemark_errors_total{reason="busy"}[2m]))
          - on (job, namespace, instance) group_left ()
          sum by (job, namespace, instance) (rate(tidemark_limit_refusals_total{limit=~".*(Second|Account).*"}[2m])) > 0.01
          or on (job, namespace, instance, reason) tidemark:held_node_alerts{alertname="TidemarkRefusesRequests"}
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} keeps rejecting requests: {{ $labels.reason }}'
          description: 'busy: the Raft log cannot keep up. unavailable: no leader or no majority. no_space: a disk or the table is full. outcome_unknown: the leader keeps changing. internal: see the node log.'
          runbook: docs/operating/troubleshooting.md#tidemarkrefusesrequests

      - alert: TidemarkCommitsSlow
        expr: >-
          histogram_quantile(0.99, sum by (job, namespace, instance, le) (rate(tidemark_commit_seconds_bucket[5m]))) > 0.25
          or on (job, namespace, instance) tidemark:held_node_alerts{alertname="TidemarkCommitsSlow"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'p99 commit latency on {{ $labels.instance }} is {{ if $value }}{{ $value | humanizeDuration }}{{ else }}high{{ end }}'
          description: 'Compare tidemark_log_write_seconds across the nodes. The usual cause is a slow disk on the leader or on a majority.'
          runbook: docs/operating/troubleshooting.md#tidemarkcommitsslow

      - alert: TidemarkFollowerBehind
        expr: >-
          tidemark_follower_lag_entries > 10000
          or on (job, namespace, instance, follower) tidemark:held_follower_alerts{alertname="TidemarkFollowerBehind"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.follower }} is {{ if $value }}{{ $value | humanize }}{{ else }}many{{ end }} log entries behind'
          description: 'The follower is down, partitioned or too slow. Until it catches up, the cluster tolerates one failure fewer.'
          runbook: docs/operating/troubleshooting.md#tidemarkfollowerbehind

      - alert: TidemarkFollowerStalled
        expr: >-
          tidemark_stalled_followers > 0
          or on (job, namespace, instance) tidemark:held_follower_alerts{alertname="TidemarkFollowerStalled"}
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Followers of {{ $labels.instance }} make no progress'
          description: 'The leader names them in "tidemark cluster status". Until they catch up, the cluster tolerates fewer failures.'
          runbook: docs/operating/troubleshooting.md#tidemarkfollowerstalled

      - alert: TidemarkTableFull
        expr: >-
          tidemark_table_filled_ratio > 0.8
          or on (job, namespace, instance) tidemark:held_node_alerts{alertname="TidemarkTableFull"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The table of {{ $labels.instance }} is {{ if $value }}{{ $value | humanizePercentage }}{{ else }}almost{{ end }} full'
          description: 'At 100%, commits cannot create positions. Delete unused groups, or raise the heap or positionsMax on all nodes.'
          runbook: docs/operating/troubleshooting.md#tidemarktablefull

      - alert: TidemarkTablesDiffer
        # Hashes are comparable only at the same applied index, so this can fire only while the cluster is idle.
        expr: >-
          max by (job, namespace) (tidemark_table_hash) != min by (job, namespace) (tidemark_table_hash)
          and max by (job, namespace) (tidemark_applied_index) == min by (job, namespace) (tidemark_applied_index)
          or on (job, namespace) tidemark:held_table_alerts{alertname="TidemarkTablesDiffer"}
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The nodes of {{ $labels.job }} have different offsets'
          description: 'The nodes have applied the same log entries, but their table hashes differ. "tidemark cluster status" shows which node differs.'
          runbook: docs/operating/troubleshooting.md#tidemarktablesdiffer

      - alert: TidemarkLeaderChangesOften
        expr: >-
          increase(tidemark_leader_changes_total[15m]) > 5
          or on (job, namespace, instance) tidemark:held_node_alerts{alertname="TidemarkLeaderChangesOften"}
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} saw {{ if $value }}{{ $value | humanize }}{{ else }}many{{ end }} leader changes in 15 minutes'
          description: 'Look for host pauses or packet loss. On slow or overcommitted machines, raise electionTimeoutMillis and electionJitterMillis.'
          runbook: docs/operating/troubleshooting.md#tidemarkleaderchangesoften

      - alert: TidemarkSnapshotsOld
        expr: >-
          tidemark_snapshot_age_seconds > 300
          or on (job, namespace, instance) tidemark:held_node_alerts{alertname="TidemarkSnapshotsOld"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has written no snapshot for {{ if $value }}{{ $value | humanizeDuration }}{{ else }}a long time{{ end }}'
          description: 'The Raft log is growing and consumerOffset.json is out of date. "tidemark cluster status" gives the reason, usually a full disk.'
          runbook: docs/operating/troubleshooting.md#tidemarksnapshotsold

      - alert: TidemarkBackupOld
        # A node forgets the time when it restarts, so Prometheus remembers it.
        expr: time() - max by (job, namespace) (max_over_time(tidemark_backup_timestamp_seconds[14d]) > 0) > 25 * 3600
        labels:
          severity: warning
        annotations:
          summary: 'The last good backup of {{ $labels.job }} is {{ $value | humanizeDuration }} old'
          description: 'The log of the unit tidemark-backup, or of the backup Job, gives the reason.'
          runbook: docs/operating/troubleshooting.md#tidemarkbackupold

      - alert: TidemarkCertificateExpires
        # Prometheus cannot scrape a node whose certificate has expired, so it remembers the date.
        expr: (max_over_time(tidemark_certificate_expiry_timestamp_seconds[7d]) > 0) - time() < 30 * 86400
        labels:
          severity: warning
        annotations:
          summary: 'A certificate of {{ $labels.instance }} has {{ $value | humanizeDuration }} left'
          description: 'In a site, run "bin/site site --renew", and install each node again.'
          runbook: docs/operating/troubleshooting.md#tidemarkcertificateexpires

      - alert: TidemarkLogDiskFull
        # The 4-hour forecast must hold for two consecutive half hours, so that one large file does not trigger it. The
        # last clause catches fast growth. ">= 0" drops the NaN that a starting node reports.
        expr: >-
          tidemark_log_disk_free_bytes and (
          tidemark_log_disk_free_bytes < 1073741824
          or (predict_linear((tidemark_log_disk_free_bytes >= 0)[30m:1m], 4 * 3600) < 0
          and predict_linear((tidemark_log_disk_free_bytes >= 0)[30m:1m] offset 30m, 4.5 * 3600) < 0)
          or predict_linear((tidemark_log_disk_free_bytes >= 0)[10m:1m], 20 * 60) < 0)
          or on (job, namespace, instance) tidemark:held_node_alerts{alertname="TidemarkLogDiskFull"}
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'The Raft log disk of {{ $labels.instance }} is almost full, or will be within 4 hours{{ if $value }}: {{ $value | humanize1024 }}B free{{ end }}'
          description: 'Below logFreeBytesMin, the node cannot lead. If no voter can, all commits are rejected. Free some disk space.'
          runbook: docs/operating/troubleshooting.md#tidemarklogdiskfull

      - alert: TidemarkBrokerDetached
        # Only ready nodes count: a node that is cut off or has no leader sees no broker's writes.
        expr: >-
          max by (job, namespace, broker) (
          tidemark_broker_attached and on (job, namespace, instance) tidemark_ready == 1) == 0
          or on (job, namespace, broker) tidemark:held_broker_alerts{alertname="TidemarkBrokerDetached"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'Broker {{ $labels.broker }} is detached from {{ $labels.job }}'
          description: 'The broker is down or cannot write to Tidemark; its broker.log says why. If it is retired, run "tidemark brokers forget".'
          runbook: docs/operating/troubleshooting.md#tidemarkbrokerdetached

      - alert: TidemarkBrokerUnprotected
        # The cause is no label, so that a changing cause does not restart the wait. The wait covers a planned restart.
        # bad-setting: a plug-in with an invalid or misspelt tidemarkMode observes, but that is no pilot.
        # no-reports: all of the broker's plug-ins are too old to report, as after an upgrade of only the nodes.
        expr: >-
          max by (job, namespace, broker) (
          tidemark_broker_protected and on (job, namespace, instance) tidemark_ready == 1
          unless on (job, namespace, instance, broker) (
          (tidemark_broker_observing == 1
          unless on (job, namespace, instance, broker) tidemark_broker_verdict{kind="bad-setting"})
          or tidemark_broker_verdict{kind="no-reports"})) == 0
          or on (job, namespace, broker) tidemark:held_broker_alerts{alertname="TidemarkBrokerUnprotected"}
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The next failover of broker {{ $labels.broker }} may not be protected by {{ $labels.job }}'
          description: '"tidemark brokers check" names the member, the cause and the remedy.'
          runbook: docs/operating/troubleshooting.md#tidemarkbrokerunprotected

      - alert: TidemarkBrokerPositionsRejected
        expr: >-
          max by (job, namespace, broker) (
          tidemark_broker_skipped_positions and on (job, namespace, instance) tidemark_ready == 1) > 0
          or on (job, namespace, broker) tidemark:held_broker_alerts{alertname="TidemarkBrokerPositionsRejected"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }} rejects {{ if $value }}{{ $value | humanize }}{{ else }}some{{ end }} of the positions of broker {{ $labels.broker }}'
          description: 'Only the broker stores those positions. Its broker.log names them and gives the reason.'
          runbook: docs/operating/troubleshooting.md#tidemarkbrokerpositionsrejected

      - alert: TidemarkBrokerNotice
        # The plug-in repeats the notice of a lasting condition every 10 minutes, so the alert lasts too.
        expr: >-
          min by (job, namespace, broker, kind) (
          tidemark_broker_notice_age_seconds and on (job, namespace, instance) tidemark_ready == 1) < 3600
          or on (job, namespace, broker, kind) tidemark:held_broker_alerts{alertname="TidemarkBrokerNotice"}
        labels:
          severity: warning
        annotations:
          summary: 'Broker {{ $labels.broker }} reports {{ $labels.kind }} to {{ $labels.job }}'
          description: '"tidemark brokers list" shows the notice, with its cause and remedy.'
          runbook: docs/operating/troubleshooting.md#tidemarkbrokernotice

      - alert: TidemarkGroupStalled
        expr: >-
          max by (job, namespace, group) (
          tidemark_group_status{status="STALLED"} and on (job, namespace, instance) tidemark_ready == 1) == 1
          or on (job, namespace, group) tidemark:held_group_alerts{alertname="TidemarkGroupStalled"}
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Group {{ $labels.group }} is stalled in {{ $labels.job }}'
          description: 'Its consumers are running or hidden by a proxy, but leave messages unread. "tidemark groups describe GROUP --status stalled" names the queue and any known cause.'
          runbook: docs/operating/troubleshooting.md#tidemarkgroupstalled

      - alert: TidemarkGroupStopped
        # A group whose consumers keep crashing alternates between both statuses.
        expr: >-
          max by (job, namespace, group) (
          tidemark_group_status{status=~"STOPPED|STALLED"} and on (job, namespace, instance) tidemark_ready == 1)
          and on (job, namespace, group) max_over_time(tidemark_group_status{status="STOPPED"}[3m])
          or on (job, namespace, group) tidemark:held_group_alerts{alertname="TidemarkGroupStopped"}
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Group {{ $labels.group }} has lag and no consumers in {{ $labels.job }}'
          description: 'Start its consumers. If the group or one of its topics is retired, delete those offsets.'
          runbook: docs/operating/troubleshooting.md#tidemarkgroupstopped

      - alert: TidemarkGroupFailing
        expr: >-
          max by (job, namespace, group) (
          tidemark_group_retried_percent and on (job, namespace, instance) tidemark_ready == 1)
          or on (job, namespace, group) tidemark:held_group_alerts{alertname="TidemarkGroupFailing"}
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Group {{ $labels.group }} fails many of its messages in {{ $labels.job }}'
          description: 'At least a quarter of the messages that it gets are retries or become dead letters. Check the logs of its consumers.'
          runbook: docs/operating/troubleshooting.md#tidemarkgroupfailing

      - alert: TidemarkBrokerSkippedMessages
        expr: >-
          max by (job, namespace, broker, cause) (tidemark_broker_skipped_messages) > 0
          or on (job, namespace, broker, cause) tidemark:held_broker_alerts{alertname="TidemarkBrokerSkippedMessages"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'Groups have skipped messages on broker {{ $labels.broker }} in {{ $labels.job }}'
          description: '"tidemark redeliver" plans their delivery. The broker deletes them after its fileReservedTime.'
          runbook: docs/operating/troubleshooting.md#tidemarkbrokerskippedmessages

      - alert: TidemarkGroupDeadLetters
        # The rate is the mean of the last five minutes, so a single dead letter fires the alert.
        expr: >-
          max by (job, namespace, group) (
          tidemark_group_dead_letters_per_minute and on (job, namespace, instance) tidemark_ready == 1) > 0
          or on (job, namespace, group) tidemark:held_group_alerts{alertname="TidemarkGroupDeadLetters"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'Group {{ $labels.group }} sends {{ if $value }}{{ $value | humanize }} messages a minute{{ else }}messages{{ end }} to its dead-letter queue in {{ $labels.job }}'
          description: 'Its consumers have failed every attempt at these messages, and will not receive them again. Check the logs of the consumers.'
          runbook: docs/operating/troubleshooting.md#tidemarkgroupdeadletters

      - alert: TidemarkGroupFarBehind
        # 24 hours. Keep this well below the brokers' fileReservedTime, which is 72 hours by default.
        expr: >-
          max by (job, namespace, group) (
          tidemark_group_lag_seconds and on (job, namespace, instance) tidemark_ready == 1) > 24 * 3600
          or on (job, namespace, group) tidemark:held_group_alerts{alertname="TidemarkGroupFarBehind"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Group {{ $labels.group }} is {{ if $value }}{{ $value | humanizeDuration }}{{ else }}far{{ end }} behind in {{ $labels.job }}'
          description: 'The broker deletes messages after fileReservedTime (72 hours by default), even if they are unread. Start or add consumers, or keep messages longer.'
          runbook: docs/operating/troubleshooting.md#tidemarkgroupfarbehind

      - alert: TidemarkGroupMessagesExpired
        expr: >-
          max by (job, namespace, group) (
          tidemark_group_expired_messages and on (job, namespace, instance) tidemark_ready == 1) > 0
          or on (job, namespace, group) tidemark:held_group_alerts{alertname="TidemarkGroupMessagesExpired"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ if $value }}{{ $value | humanize }} messages{{ else }}Messages{{ end }} expired before group {{ $labels.group }} read them in {{ $labels.job }}'
          description: 'The broker has deleted them. "tidemark groups describe GROUP" names the queues. If the messages are needed, producers must send them again.'
          runbook: docs/operating/troubleshooting.md#tidemarkgroupmessagesexpired

      - alert: TidemarkGroupOverLagLimit
        # The limits come from the nodes' setting groupLagLimits.
        expr: >-
          max by (job, namespace, group) (
          (tidemark_group_lag_messages > tidemark_group_lag_limit_messages or tidemark_group_lag_seconds > tidemark_group_lag_limit_seconds)
          and on (job, namespace, instance) tidemark_ready == 1)
          or on (job, namespace, group) tidemark:held_group_alerts{alertname="TidemarkGroupOverLagLimit"}
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Group {{ $labels.group }} is over its lag limit in {{ $labels.job }}'
          description: '"tidemark groups describe GROUP" shows the lag, and whether the group catches up.'
          runbook: docs/operating/troubleshooting.md#tidemarkgroupoverlaglimit

      - alert: TidemarkGroupResetLost
        expr: >-
          max by (job, namespace, group) (
          tidemark_group_cause{cause="reset-lost"} and on (job, namespace, instance) tidemark_ready == 1)
          or on (job, namespace, group) tidemark:held_group_alerts{alertname="TidemarkGroupResetLost"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'Group {{ $labels.group }} has ignored a reset in {{ $labels.job }}'
          description: 'Stop its consumers, and reset it again.'
          runbook: docs/operating/troubleshooting.md#tidemarkgroupresetlost

      - alert: TidemarkRunningGroupsOmitted
        expr: >-
          max by (job, namespace) (tidemark_groups_omitted_running and on (job, namespace, instance) tidemark_ready == 1) > 0
          or on (job, namespace) tidemark:held_broker_alerts{alertname="TidemarkRunningGroupsOmitted"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Running groups have no metrics in {{ $labels.job }}'
          description: 'They cannot raise alerts. Raise groupMetricsMax, or leave other groups out with groupMetricsExclude.'
          runbook: docs/operating/troubleshooting.md#tidemarkrunninggroupsomitted
