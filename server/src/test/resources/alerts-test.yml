# Unit tests of the alert rules. MonitoringFilesTest runs them with promtool.
rule_files:
  - ../../../../conf/monitoring/alerts.yml

evaluation_interval: 15s

tests:
  - name: a node is killed, and the cluster goes on
    interval: 15s
    input_series:
      - series: 'up{job="tidemark", instance="n1"}'
        values: '1 1 1 0 0 0 0 0'
      - series: 'tidemark_leader{job="tidemark", instance="n1"}'
        values: '1 1 1 stale'
      - series: 'up{job="tidemark", instance="n2"}'
        values: '1x8'
      - series: 'tidemark_leader{job="tidemark", instance="n2"}'
        values: '0 0 0 1 1 1 1 1'
    alert_rule_test:
      - alertname: TidemarkNodeDown
        eval_time: 30s
        exp_alerts: []
      - alertname: TidemarkNodeDown
        eval_time: 90s
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, instance: n1}
            exp_annotations:
              summary: 'n1 cannot be scraped'
              description: 'The cluster stays available while a majority of its nodes is running. Check the log of this node for why it exited, then start it.'
              runbook: docs/operating/troubleshooting.md#tidemarknodedown
      - alertname: TidemarkNoLeader
        eval_time: 90s
        exp_alerts: []

  - name: a majority is gone
    interval: 15s
    input_series:
      - series: 'tidemark_leader{job="tidemark", instance="n1"}'
        values: '1 1 0x8'
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1 1 0x8'
    alert_rule_test:
      - alertname: TidemarkNoLeader
        eval_time: 60s
        exp_alerts:
          - exp_labels: {severity: critical, job: tidemark}
            exp_annotations:
              summary: 'tidemark has no leader'
              description: 'Commits and linearizable reads fail. Check that a majority of the nodes is running and that they can reach each other on their Raft ports.'
              runbook: docs/operating/troubleshooting.md#tidemarknoleader
      - alertname: TidemarkNodeNotReady
        eval_time: 60s
        exp_alerts: []

  - name: the leader's metrics cannot be read, and it leads
    interval: 15s
    input_series:
      - series: 'up{job="tidemark", instance="n1"}'
        values: '0x20'
      - series: 'up{job="tidemark", instance="n2"}'
        values: '1x20'
      - series: 'tidemark_leader{job="tidemark", instance="n2"}'
        values: '0x20'
      - series: 'tidemark_ready{job="tidemark", instance="n2"}'
        values: '1x20'
    alert_rule_test:
      - alertname: TidemarkNoLeader
        eval_time: 2m
        exp_alerts: []

  - name: one large file is written to a log's disk, and another one fills up
    interval: 1m
    input_series:
      - series: 'tidemark_log_disk_free_bytes{job="tidemark", instance="n1"}'
        values: 'NaN 20000000000x60 16000000000x20'
      - series: 'tidemark_log_disk_free_bytes{job="tidemark", instance="n2"}'
        values: '9000000000-50000000x90'
    alert_rule_test:
      - alertname: TidemarkLogDiskFull
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, job: tidemark, instance: n2}
            exp_annotations:
              summary: 'The Raft log disk of n2 is almost full, or will be within 4 hours: 4.657GiB free'
              description: 'Below logFreeBytesMin, the node cannot lead. If no voter can, all commits are rejected. Free some disk space.'
              runbook: docs/operating/troubleshooting.md#tidemarklogdiskfull

  - name: all nodes are down
    interval: 15s
    input_series:
      - series: 'up{job="tidemark", instance="n1"}'
        values: '1 1 0x8'
      - series: 'tidemark_leader{job="tidemark", instance="n1"}'
        values: '1 1 stale'
      - series: 'up{job="tidemark", instance="n2"}'
        values: '1 1 0x8'
      - series: 'tidemark_leader{job="tidemark", instance="n2"}'
        values: '0 0 stale'
    alert_rule_test:
      - alertname: TidemarkNoLeader
        eval_time: 15s
        exp_alerts: []
      - alertname: TidemarkNoLeader
        eval_time: 60s
        exp_alerts:
          - exp_labels: {severity: critical, job: tidemark}
            exp_annotations:
              summary: 'tidemark has no leader'
              description: 'Commits and linearizable reads fail. Check that a majority of the nodes is running and that they can reach each other on their Raft ports.'
              runbook: docs/operating/troubleshooting.md#tidemarknoleader

  - name: one client is beyond its limit, and then the log is too slow
    interval: 15s
    input_series:
      - series: 'tidemark_errors_total{job="tidemark", instance="n1", reason="busy"}'
        values: '0+10x20 300+30x40'
      - series: 'tidemark_limit_refusals_total{job="tidemark", instance="n1", limit="commitsPerSecondPerAccountMax"}'
        values: '0+10x60'
      - series: 'tidemark_limit_refusals_total{job="tidemark", instance="n1", limit="connectionsMax"}'
        values: '0+50x60'
      - series: 'tidemark_limit_refusals_total{job="tidemark", instance="n1", limit="ACCOUNT.positionsMax"}'
        values: '0+50x60'
    alert_rule_test:
      - alertname: TidemarkRefusesRequests
        eval_time: 5m
        exp_alerts: []
      - alertname: TidemarkRefusesRequests
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: critical, job: tidemark, instance: n1, reason: busy}
            exp_annotations:
              summary: 'n1 keeps rejecting requests: busy'
              description: 'busy: the Raft log cannot keep up. unavailable: no leader or no majority. no_space: a disk or the table is full. outcome_unknown: the leader keeps changing. internal: see the node log.'
              runbook: docs/operating/troubleshooting.md#tidemarkrefusesrequests

  - name: one account has as many positions as it may, and then the table has
    interval: 15s
    input_series:
      - series: 'tidemark_errors_total{job="tidemark", instance="n1", reason="no_space"}'
        values: '0+10x20 300+30x40'
      - series: 'tidemark_limit_refusals_total{job="tidemark", instance="n1", limit="ACCOUNT.positionsMax"}'
        values: '0+5x60'
      - series: 'tidemark_limit_refusals_total{job="tidemark", instance="n1", limit="newPositionsPerHourPerAddressMax"}'
        values: '0+5x60'
      - series: 'tidemark_limit_refusals_total{job="tidemark", instance="n1", limit="positionsReserved"}'
        values: '0x20 90+20x40'
    alert_rule_test:
      - alertname: TidemarkRefusesRequests
        eval_time: 5m
        exp_alerts: []
      - alertname: TidemarkRefusesRequests
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: critical, job: tidemark, instance: n1, reason: no_space}
            exp_annotations:
              summary: 'n1 keeps rejecting requests: no_space'
              description: 'busy: the Raft log cannot keep up. unavailable: no leader or no majority. no_space: a disk or the table is full. outcome_unknown: the leader keeps changing. internal: see the node log.'
              runbook: docs/operating/troubleshooting.md#tidemarkrefusesrequests

  - name: a table is another one while nothing is committed
    interval: 15s
    input_series:
      - series: 'tidemark_table_hash{job="tidemark", instance="n1"}'
        values: '1+1x9 10x20'
      - series: 'tidemark_table_hash{job="tidemark", instance="n2"}'
        values: '2+1x9 11x20'
      - series: 'tidemark_applied_index{job="tidemark", instance="n1"}'
        values: '1+1x9 10x20'
      - series: 'tidemark_applied_index{job="tidemark", instance="n2"}'
        values: '0+1x9 10x20'
    alert_rule_test:
      - alertname: TidemarkTablesDiffer
        eval_time: 2m
        exp_alerts: []
      - alertname: TidemarkTablesDiffer
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: tidemark}
            exp_annotations:
              summary: 'The nodes of tidemark have different offsets'
              description: 'The nodes have applied the same log entries, but their table hashes differ. "tidemark cluster status" shows which node differs.'
              runbook: docs/operating/troubleshooting.md#tidemarktablesdiffer

  - name: a detached broker fires one alert until it is forgotten, and a short restart fires none
    interval: 15s
    input_series:
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1x20'
      - series: 'tidemark_ready{job="tidemark", instance="n2"}'
        values: '1x20'
      - series: 'tidemark_broker_attached{job="tidemark", instance="n1", broker="broker-a"}'
        values: '1 1 0x8 stale'
      - series: 'tidemark_broker_attached{job="tidemark", instance="n2", broker="broker-a"}'
        values: '1 1 0x8 stale'
      - series: 'tidemark_broker_attached{job="tidemark", instance="n1", broker="broker-b"}'
        values: '1 1 1 1 0 0 0 1x12'
      - series: 'tidemark_broker_attached{job="tidemark", instance="n2", broker="broker-b"}'
        values: '1 1 1 1 0 0 0 1x12'
    alert_rule_test:
      - alertname: TidemarkBrokerDetached
        eval_time: 75s
        exp_alerts: []
      - alertname: TidemarkBrokerDetached
        eval_time: 90s
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, broker: broker-a}
            exp_annotations:
              summary: 'Broker broker-a is detached from tidemark'
              description: 'The broker is down or cannot write to Tidemark; its broker.log says why. If it is retired, run "tidemark brokers forget".'
              runbook: docs/operating/troubleshooting.md#tidemarkbrokerdetached
      - alertname: TidemarkBrokerDetached
        eval_time: 3m
        exp_alerts: []

  - name: the outdated brokers of a node that is cut off fire no alert
    interval: 15s
    input_series:
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1x30'
      - series: 'tidemark_ready{job="tidemark", instance="n2"}'
        values: '0x30'
      - series: 'tidemark_broker_attached{job="tidemark", instance="n1", broker="broker-a"}'
        values: '1x30'
      - series: 'tidemark_broker_attached{job="tidemark", instance="n2", broker="broker-a"}'
        values: '0x30'
      - series: 'tidemark_broker_attached{job="tidemark", instance="n2", broker="forgotten"}'
        values: '0x30'
      - series: 'tidemark_broker_skipped_positions{job="tidemark", instance="n1", broker="broker-a"}'
        values: '0x30'
      - series: 'tidemark_broker_skipped_positions{job="tidemark", instance="n2", broker="broker-a"}'
        values: '3x30'
    alert_rule_test:
      - alertname: TidemarkBrokerDetached
        eval_time: 7m
        exp_alerts: []
      - alertname: TidemarkBrokerPositionsRejected
        eval_time: 7m
        exp_alerts: []

  - name: positions of a broker are rejected
    interval: 15s
    input_series:
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1x30'
      - series: 'tidemark_broker_skipped_positions{job="tidemark", instance="n1", broker="broker-a"}'
        values: '0 3x29'
      - series: 'tidemark_broker_skipped_positions{job="tidemark", instance="n1", broker="broker-b"}'
        values: '0x30'
    alert_rule_test:
      - alertname: TidemarkBrokerPositionsRejected
        eval_time: 4m
        exp_alerts: []
      - alertname: TidemarkBrokerPositionsRejected
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, broker: broker-a}
            exp_annotations:
              summary: 'tidemark rejects 3 of the positions of broker broker-a'
              description: 'Only the broker stores those positions. Its broker.log names them and gives the reason.'
              runbook: docs/operating/troubleshooting.md#tidemarkbrokerpositionsrejected

  - name: a mistake on a slave fires until it is corrected; a planned restart, an observing site and old jars do not
    interval: 1m
    input_series:
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1x14'
      - series: 'tidemark_ready{job="tidemark", instance="n2"}'
        values: '0x14'
      - series: 'tidemark_broker_protected{job="tidemark", instance="n1", broker="silent-slave"}'
        values: '0x12 1 1'
      - series: 'tidemark_broker_protected{job="tidemark", instance="n2", broker="silent-slave"}'
        values: '1x14'
      - series: 'tidemark_broker_verdict{job="tidemark", instance="n1", broker="silent-slave", verdict="UNKNOWN", kind="stopped"}'
        values: '1x4 stale'
      - series: 'tidemark_broker_verdict{job="tidemark", instance="n1", broker="silent-slave", verdict="UNKNOWN", kind="silent-slave"}'
        values: '_x5 1x7 stale'
      - series: 'tidemark_broker_protected{job="tidemark", instance="n1", broker="observing-slave"}'
        values: '0x12 1 1'
      - series: 'tidemark_broker_observing{job="tidemark", instance="n1", broker="observing-slave"}'
        values: '0x14'
      - series: 'tidemark_broker_verdict{job="tidemark", instance="n1", broker="observing-slave", verdict="UNPROTECTED", kind="observing"}'
        values: '1x12 stale'
      - series: 'tidemark_broker_protected{job="tidemark", instance="n1", broker="restarted"}'
        values: '1x2 0x8 1x2'
      - series: 'tidemark_broker_protected{job="tidemark", instance="n1", broker="observing-site"}'
        values: '0x14'
      - series: 'tidemark_broker_observing{job="tidemark", instance="n1", broker="observing-site"}'
        values: '1x14'
      - series: 'tidemark_broker_protected{job="tidemark", instance="n1", broker="old-jars"}'
        values: '0x14'
      - series: 'tidemark_broker_observing{job="tidemark", instance="n1", broker="old-jars"}'
        values: '0x14'
      - series: 'tidemark_broker_verdict{job="tidemark", instance="n1", broker="old-jars", verdict="UNKNOWN", kind="no-reports"}'
        values: '1x14'
    alert_rule_test:
      - alertname: TidemarkBrokerUnprotected
        eval_time: 9m
        exp_alerts: []
      - alertname: TidemarkBrokerUnprotected
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, broker: observing-slave}
            exp_annotations:
              summary: 'The next failover of broker observing-slave may not be protected by tidemark'
              description: '"tidemark brokers check" names the member, the cause and the remedy.'
              runbook: docs/operating/troubleshooting.md#tidemarkbrokerunprotected
          - exp_labels: {severity: warning, job: tidemark, broker: silent-slave}
            exp_annotations:
              summary: 'The next failover of broker silent-slave may not be protected by tidemark'
              description: '"tidemark brokers check" names the member, the cause and the remedy.'
              runbook: docs/operating/troubleshooting.md#tidemarkbrokerunprotected
      - alertname: TidemarkBrokerUnprotected
        eval_time: 14m
        exp_alerts: []

  - name: a broker that observes because of an invalid mode is no pilot
    interval: 1m
    input_series:
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1x14'
      - series: 'tidemark_broker_protected{job="tidemark", instance="n1", broker="invalid-mode"}'
        values: '0x14'
      - series: 'tidemark_broker_observing{job="tidemark", instance="n1", broker="invalid-mode"}'
        values: '1x14'
      - series: 'tidemark_broker_verdict{job="tidemark", instance="n1", broker="invalid-mode", verdict="UNPROTECTED", kind="bad-setting"}'
        values: '1x14'
      - series: 'tidemark_broker_protected{job="tidemark", instance="n1", broker="pilot"}'
        values: '0x14'
      - series: 'tidemark_broker_observing{job="tidemark", instance="n1", broker="pilot"}'
        values: '1x14'
      - series: 'tidemark_broker_verdict{job="tidemark", instance="n1", broker="pilot", verdict="UNPROTECTED", kind="observing"}'
        values: '1x14'
    alert_rule_test:
      - alertname: TidemarkBrokerUnprotected
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, broker: invalid-mode}
            exp_annotations:
              summary: 'The next failover of broker invalid-mode may not be protected by tidemark'
              description: '"tidemark brokers check" names the member, the cause and the remedy.'
              runbook: docs/operating/troubleshooting.md#tidemarkbrokerunprotected

  - name: a notice fires for an hour, and the notice of a node that is cut off does not fire
    interval: 1m
    input_series:
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1x70'
      - series: 'tidemark_ready{job="tidemark", instance="n2"}'
        values: '0x70'
      - series: 'tidemark_broker_notice_age_seconds{job="tidemark", instance="n1", broker="broker-a", kind="other-log"}'
        values: '_ _ 0+60x68'
      - series: 'tidemark_broker_notice_age_seconds{job="tidemark", instance="n2", broker="forgotten", kind="failed"}'
        values: '0+60x70'
    alert_rule_test:
      - alertname: TidemarkBrokerNotice
        eval_time: 1m
        exp_alerts: []
      - alertname: TidemarkBrokerNotice
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, broker: broker-a, kind: other-log}
            exp_annotations:
              summary: 'Broker broker-a reports other-log to tidemark'
              description: '"tidemark brokers list" shows the notice, with its cause and remedy.'
              runbook: docs/operating/troubleshooting.md#tidemarkbrokernotice
      - alertname: TidemarkBrokerNotice
        eval_time: 61m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, broker: broker-a, kind: other-log}
            exp_annotations:
              summary: 'Broker broker-a reports other-log to tidemark'
              description: '"tidemark brokers list" shows the notice, with its cause and remedy.'
              runbook: docs/operating/troubleshooting.md#tidemarkbrokernotice
      - alertname: TidemarkBrokerNotice
        eval_time: 62m
        exp_alerts: []

  - name: a stalled and a stopped group fire one alert each, and a short restart or a node that is cut off fires none
    interval: 15s
    input_series:
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1x60'
      - series: 'tidemark_ready{job="tidemark", instance="n2"}'
        values: '1x60'
      - series: 'tidemark_ready{job="tidemark", instance="n3"}'
        values: '0x60'
      - series: 'tidemark_group_status{job="tidemark", instance="n1", group="billing", status="STALLED"}'
        values: '1x20 stale'
      - series: 'tidemark_group_status{job="tidemark", instance="n2", group="billing", status="STALLED"}'
        values: '1x20 stale'
      - series: 'tidemark_group_status{job="tidemark", instance="n1", group="archive", status="STOPPED"}'
        values: '1x60'
      - series: 'tidemark_group_status{job="tidemark", instance="n1", group="restarted", status="STOPPED"}'
        values: '1x20 stale'
      - series: 'tidemark_group_status{job="tidemark", instance="n1", group="audit", status="IDLE"}'
        values: '1x60'
      - series: 'tidemark_group_status{job="tidemark", instance="n3", group="outdated", status="STALLED"}'
        values: '1x60'
    alert_rule_test:
      - alertname: TidemarkGroupStalled
        eval_time: 105s
        exp_alerts: []
      - alertname: TidemarkGroupStalled
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, group: billing}
            exp_annotations:
              summary: 'Group billing is stalled in tidemark'
              description: 'Its consumers are running or hidden by a proxy, but leave messages unread. "tidemark groups describe GROUP --status stalled" names the queue and any known cause.'
              runbook: docs/operating/troubleshooting.md#tidemarkgroupstalled
      - alertname: TidemarkGroupStalled
        eval_time: 6m
        exp_alerts: []
      - alertname: TidemarkGroupStopped
        eval_time: 9m
        exp_alerts: []
      - alertname: TidemarkGroupStopped
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, group: archive}
            exp_annotations:
              summary: 'Group archive has lag and no consumers in tidemark'
              description: 'Start its consumers. If the group or one of its topics is retired, delete those offsets.'
              runbook: docs/operating/troubleshooting.md#tidemarkgroupstopped

  - name: a group whose consumers keep crashing fires the alert for a stopped group, and one that only stalls does not
    interval: 1m
    input_series:
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1x11'
      - series: 'tidemark_group_status{job="tidemark", instance="n1", group="billing", status="STOPPED"}'
        values: '1 stale 1 stale 1 stale 1 stale 1 stale 1 stale'
      - series: 'tidemark_group_status{job="tidemark", instance="n1", group="billing", status="STALLED"}'
        values: '_ 1 stale 1 stale 1 stale 1 stale 1 stale 1'
      - series: 'tidemark_group_status{job="tidemark", instance="n1", group="shipping", status="STALLED"}'
        values: '1x11'
    alert_rule_test:
      - alertname: TidemarkGroupStopped
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, group: billing}
            exp_annotations:
              summary: 'Group billing has lag and no consumers in tidemark'
              description: 'Start its consumers. If the group or one of its topics is retired, delete those offsets.'
              runbook: docs/operating/troubleshooting.md#tidemarkgroupstopped

  - name: a follower makes no progress
    interval: 15s
    input_series:
      - series: 'tidemark_stalled_followers{job="tidemark", instance="n1"}'
        values: '0 1x12'
    alert_rule_test:
      - alertname: TidemarkFollowerStalled
        eval_time: 1m
        exp_alerts: []
      - alertname: TidemarkFollowerStalled
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, instance: n1}
            exp_annotations:
              summary: 'Followers of n1 make no progress'
              description: 'The leader names them in "tidemark cluster status". Until they catch up, the cluster tolerates fewer failures.'
              runbook: docs/operating/troubleshooting.md#tidemarkfollowerstalled

  - name: a group fails its messages, one is a day behind and one has lost messages; a quiet group fires nothing
    interval: 1m
    input_series:
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1x10'
      - series: 'tidemark_group_dead_letters_per_minute{job="tidemark", instance="n1", group="billing"}'
        values: '120x10'
      - series: 'tidemark_group_lag_seconds{job="tidemark", instance="n1", group="archive"}'
        values: '90000x10'
      - series: 'tidemark_group_expired_messages{job="tidemark", instance="n1", group="audit"}'
        values: '500x10'
      - series: 'tidemark_group_retried_percent{job="tidemark", instance="n1", group="billing"}'
        values: '50x10'
      - series: 'tidemark_broker_skipped_messages{job="tidemark", instance="n1", broker="a", cause="failover"}'
        values: '6x10'
      - series: 'tidemark_group_dead_letters_per_minute{job="tidemark", instance="n1", group="quiet"}'
        values: '0x10'
      - series: 'tidemark_group_lag_seconds{job="tidemark", instance="n1", group="quiet"}'
        values: '86000x10'
      - series: 'tidemark_group_expired_messages{job="tidemark", instance="n1", group="quiet"}'
        values: '0x10'
    alert_rule_test:
      - alertname: TidemarkGroupFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, group: billing}
            exp_annotations:
              summary: 'Group billing fails many of its messages in tidemark'
              description: 'At least a quarter of the messages that it gets are retries or become dead letters. Check the logs of its consumers.'
              runbook: docs/operating/troubleshooting.md#tidemarkgroupfailing
      - alertname: TidemarkBrokerSkippedMessages
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, broker: a, cause: failover}
            exp_annotations:
              summary: 'Groups have skipped messages on broker a in tidemark'
              description: '"tidemark redeliver" plans their delivery. The broker deletes them after its fileReservedTime.'
              runbook: docs/operating/troubleshooting.md#tidemarkbrokerskippedmessages
      - alertname: TidemarkGroupDeadLetters
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, group: billing}
            exp_annotations:
              summary: 'Group billing sends 120 messages a minute to its dead-letter queue in tidemark'
              description: 'Its consumers have failed every attempt at these messages, and will not receive them again. Check the logs of the consumers.'
              runbook: docs/operating/troubleshooting.md#tidemarkgroupdeadletters
      - alertname: TidemarkGroupFarBehind
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, group: archive}
            exp_annotations:
              summary: 'Group archive is 1d 1h 0m 0s behind in tidemark'
              description: 'The broker deletes messages after fileReservedTime (72 hours by default), even if they are unread. Start or add consumers, or keep messages longer.'
              runbook: docs/operating/troubleshooting.md#tidemarkgroupfarbehind
      - alertname: TidemarkGroupMessagesExpired
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, group: audit}
            exp_annotations:
              summary: '500 messages expired before group audit read them in tidemark'
              description: 'The broker has deleted them. "tidemark groups describe GROUP" names the queues. If the messages are needed, producers must send them again.'
              runbook: docs/operating/troubleshooting.md#tidemarkgroupmessagesexpired

  - name: each group has its own lag limit
    interval: 1m
    input_series:
      - series: 'tidemark_ready{job="tidemark", instance="n1"}'
        values: '1x6'
      - series: 'tidemark_group_lag_messages{job="tidemark", instance="n1", group="billing"}'
        values: '0+400x6'
      - series: 'tidemark_group_lag_limit_messages{job="tidemark", instance="n1", group="billing"}'
        values: '1000x6'
      - series: 'tidemark_group_lag_messages{job="tidemark", instance="n1", group="archive"}'
        values: '90000x6'
      - series: 'tidemark_group_lag_seconds{job="tidemark", instance="n1", group="archive"}'
        values: '400x6'
      - series: 'tidemark_group_lag_limit_seconds{job="tidemark", instance="n1", group="archive"}'
        values: '7200x6'
      - series: 'tidemark_group_lag_seconds{job="tidemark", instance="n1", group="alarms"}'
        values: '400x6'
      - series: 'tidemark_group_lag_limit_seconds{job="tidemark", instance="n1", group="alarms"}'
        values: '300x6'
    promql_expr_test:
      - expr: 'count by (group) (ALERTS{alertname="TidemarkGroupOverLagLimit", alertstate="firing"})'
        eval_time: 4m
        exp_samples:
          - {labels: '{group="alarms"}', value: 1}
      - expr: 'count by (group) (ALERTS{alertname="TidemarkGroupOverLagLimit", alertstate="firing"})'
        eval_time: 6m
        exp_samples:
          - {labels: '{group="alarms"}', value: 1}
          - {labels: '{group="billing"}', value: 1}

  - name: a held alert does not quote a value
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", instance="n1"}'
        values: '1x5 0x2'
      - series: 'tidemark_table_filled_ratio{job="tidemark", instance="n1"}'
        values: '0.9x5 stale'
    alert_rule_test:
      - alertname: TidemarkTableFull
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: tidemark, instance: n1}
            exp_annotations:
              summary: 'The table of n1 is almost full'
              description: 'At 100%, commits cannot create positions. Delete unused groups, or raise the heap or positionsMax on all nodes.'
              runbook: docs/operating/troubleshooting.md#tidemarktablefull

  - name: a backup was restored on two hosts
    interval: 15s
    input_series:
      - {series: 'tidemark_leader{job="tidemark", instance="n1"}', values: '1x8'}
      - {series: 'tidemark_ready{job="tidemark", instance="n1"}', values: '1x8'}
      - {series: 'tidemark_leader{job="tidemark", instance="n2"}', values: '1x8'}
      - {series: 'tidemark_ready{job="tidemark", instance="n2"}', values: '1x8'}
    alert_rule_test:
      - alertname: TidemarkClusterSplit
        eval_time: 90s
        exp_alerts:
          - exp_labels: {severity: critical, job: tidemark}
            exp_annotations:
              summary: 'tidemark is split into several clusters'
              description: 'Each takes commits, as after a restore on several hosts. Keep one cluster, empty the other nodes and add them to it.'
              runbook: docs/operating/troubleshooting.md#tidemarkclustersplit
