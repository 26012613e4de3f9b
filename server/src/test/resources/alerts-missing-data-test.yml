# No alert ends because data is missing. MonitoringFilesTest runs these tests with promtool, with and without the
# label namespace="a". "1x14" is 15 samples, and "_x14" leaves out 14.
rule_files:
  - ../../../../conf/monitoring/alerts.yml

evaluation_interval: 1m

tests:
  # Minutes 0 to 14: all faults. 15 to 19: no scrape succeeds. 20 to 39: the pods are gone. 40 to 44: the nodes are not
  # ready. From 45: they are healthy. Namespace b has a healthy cluster with the same job, nodes, broker and group.
  - name: every alert names its cluster, lasts through an outage and ends after it
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", namespace="a", instance="n1"}'
        values: '1x14 0x4 stale _x19 1x25'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}'
        values: '1x14 stale _x24 0x4 1x20'
      - series: 'up{job="tidemark", namespace="a", instance="n2"}'
        values: '1x14 0x4 stale _x19 1x25'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n2"}'
        values: '1x14 stale _x24 0x4 1x20'
      - series: 'up{job="tidemark", namespace="a", instance="n3"}'
        values: '1x14 0x4 stale _x19 1x25'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n3"}'
        values: '0x14 stale _x24 0x4 1x20'
      - series: 'tidemark_leader{job="tidemark", namespace="a", instance="n1"}'
        values: '1x14 stale _x29 1x20'
      - series: 'tidemark_troubles{job="tidemark", namespace="a", instance="n1"}'
        values: '1x14 stale _x29 0x20'
      - series: 'tidemark_errors_total{job="tidemark", namespace="a", instance="n1", reason="busy"}'
        values: '0+60x14 stale _x29 0x20'
      - series: 'tidemark_limit_refusals_total{job="tidemark", namespace="a", instance="n1", limit="commitsPerSecondPerAccountMax"}'
        values: '0x14 stale _x29 0x20'
      - series: 'tidemark_commit_seconds_bucket{job="tidemark", namespace="a", instance="n1", le="0.1"}'
        values: '0x14 stale _x29 0+60x20'
      - series: 'tidemark_commit_seconds_bucket{job="tidemark", namespace="a", instance="n1", le="1"}'
        values: '0+60x14 stale _x29 0+60x20'
      - series: 'tidemark_commit_seconds_bucket{job="tidemark", namespace="a", instance="n1", le="+Inf"}'
        values: '0+60x14 stale _x29 0+60x20'
      - series: 'tidemark_follower_lag_entries{job="tidemark", namespace="a", instance="n1", follower="n3"}'
        values: '20000x14 stale _x29 0x20'
      - series: 'tidemark_stalled_followers{job="tidemark", namespace="a", instance="n1"}'
        values: '1x14 stale _x29 0x20'
      - series: 'tidemark_table_filled_ratio{job="tidemark", namespace="a", instance="n1"}'
        values: '0.9x14 stale _x29 0.1x20'
      - series: 'tidemark_table_hash{job="tidemark", namespace="a", instance="n1"}'
        values: '1x14 stale _x29 2x20'
      - series: 'tidemark_applied_index{job="tidemark", namespace="a", instance="n1"}'
        values: '5x14 stale _x29 6x20'
      - series: 'tidemark_leader_changes_total{job="tidemark", namespace="a", instance="n1"}'
        values: '0+1x14 stale _x29 0x20'
      - series: 'tidemark_snapshot_age_seconds{job="tidemark", namespace="a", instance="n1"}'
        values: '400x14 stale _x29 5x20'
      - series: 'tidemark_log_disk_free_bytes{job="tidemark", namespace="a", instance="n1"}'
        values: '1000x14 stale _x29 9000000000x20'
      - series: 'tidemark_broker_attached{job="tidemark", namespace="a", instance="n1", broker="broker-a"}'
        values: '0x14 stale _x29 1x20'
      - series: 'tidemark_broker_protected{job="tidemark", namespace="a", instance="n1", broker="broker-a"}'
        values: '0x14 stale _x29 1x20'
      - series: 'tidemark_broker_skipped_positions{job="tidemark", namespace="a", instance="n1", broker="broker-a"}'
        values: '3x14 stale _x29 0x20'
      - series: 'tidemark_broker_notice_age_seconds{job="tidemark", namespace="a", instance="n1", broker="broker-a", kind="failed"}'
        values: '60x14 stale _x29 4000x20'
      - series: 'tidemark_group_status{job="tidemark", namespace="a", instance="n1", group="billing", status="STALLED"}'
        values: '1x14 stale'
      - series: 'tidemark_group_status{job="tidemark", namespace="a", instance="n1", group="archive", status="STOPPED"}'
        values: '1x14 stale'
      - series: 'tidemark_group_dead_letters_per_minute{job="tidemark", namespace="a", instance="n1", group="billing"}'
        values: '20x14 stale _x29 0x20'
      - series: 'tidemark_group_retried_percent{job="tidemark", namespace="a", instance="n1", group="billing"}'
        values: '50x14 stale'
      - series: 'tidemark_broker_skipped_messages{job="tidemark", namespace="a", instance="n1", broker="broker-a", cause="failover"}'
        values: '6x14 stale'
      - series: 'tidemark_group_lag_seconds{job="tidemark", namespace="a", instance="n1", group="billing"}'
        values: '90000x14 stale _x29 0x20'
      - series: 'tidemark_group_expired_messages{job="tidemark", namespace="a", instance="n1", group="billing"}'
        values: '500x14 stale _x29 0x20'
      - series: 'tidemark_group_lag_limit_seconds{job="tidemark", namespace="a", instance="n1", group="billing"}'
        values: '600x14 stale _x29 600x20'
      - series: 'tidemark_group_cause{job="tidemark", namespace="a", instance="n1", group="billing", cause="reset-lost"}'
        values: '1x14 stale'
      - series: 'tidemark_groups_omitted_running{job="tidemark", namespace="a", instance="n1"}'
        values: '500x14 stale _x29 0x20'
      - series: 'tidemark_table_hash{job="tidemark", namespace="a", instance="n2"}'
        values: '2x14 stale _x29 2x20'
      - series: 'tidemark_applied_index{job="tidemark", namespace="a", instance="n2"}'
        values: '5x14 stale _x29 6x20'
      - series: 'up{job="tidemark", namespace="b", instance="n1"}'
        values: '1x65'
      - series: 'tidemark_ready{job="tidemark", namespace="b", instance="n1"}'
        values: '1x65'
      - series: 'tidemark_leader{job="tidemark", namespace="b", instance="n1"}'
        values: '1x65'
      - series: 'tidemark_errors_total{job="tidemark", namespace="b", instance="n1", reason="busy"}'
        values: '0x65'
      - series: 'tidemark_limit_refusals_total{job="tidemark", namespace="b", instance="n1", limit="commitsPerSecondPerAccountMax"}'
        values: '0+600x65'
      - series: 'tidemark_commit_seconds_bucket{job="tidemark", namespace="b", instance="n1", le="0.1"}'
        values: '0+60000x65'
      - series: 'tidemark_commit_seconds_bucket{job="tidemark", namespace="b", instance="n1", le="1"}'
        values: '0+60000x65'
      - series: 'tidemark_commit_seconds_bucket{job="tidemark", namespace="b", instance="n1", le="+Inf"}'
        values: '0+60000x65'
      - series: 'tidemark_table_hash{job="tidemark", namespace="b", instance="n1"}'
        values: '7x65'
      - series: 'tidemark_applied_index{job="tidemark", namespace="b", instance="n1"}'
        values: '9x65'
      - series: 'tidemark_broker_attached{job="tidemark", namespace="b", instance="n1", broker="broker-a"}'
        values: '1x65'
    promql_expr_test:
      # ALERTS_FOR_STATE is the time since which an alert has been active without a break.
      - expr: 'count by (alertname) (ALERTS_FOR_STATE{job="tidemark", namespace="a"} < 10 * 60 and ignoring (alertstate) ALERTS{alertstate="firing"})'
        eval_time: 45m
        exp_samples:
          - {labels: '{alertname="TidemarkNodeNotReady"}', value: 1}
          - {labels: '{alertname="TidemarkTrouble"}', value: 1}
          - {labels: '{alertname="TidemarkRefusesRequests"}', value: 1}
          - {labels: '{alertname="TidemarkCommitsSlow"}', value: 1}
          - {labels: '{alertname="TidemarkFollowerBehind"}', value: 1}
          - {labels: '{alertname="TidemarkFollowerStalled"}', value: 1}
          - {labels: '{alertname="TidemarkTableFull"}', value: 1}
          - {labels: '{alertname="TidemarkTablesDiffer"}', value: 1}
          - {labels: '{alertname="TidemarkLeaderChangesOften"}', value: 1}
          - {labels: '{alertname="TidemarkSnapshotsOld"}', value: 1}
          - {labels: '{alertname="TidemarkLogDiskFull"}', value: 1}
          - {labels: '{alertname="TidemarkBrokerDetached"}', value: 1}
          - {labels: '{alertname="TidemarkBrokerPositionsRejected"}', value: 1}
          - {labels: '{alertname="TidemarkBrokerUnprotected"}', value: 1}
          - {labels: '{alertname="TidemarkBrokerNotice"}', value: 1}
          - {labels: '{alertname="TidemarkGroupStalled"}', value: 1}
          - {labels: '{alertname="TidemarkGroupStopped"}', value: 1}
          - {labels: '{alertname="TidemarkGroupDeadLetters"}', value: 1}
          - {labels: '{alertname="TidemarkGroupFailing"}', value: 1}
          - {labels: '{alertname="TidemarkBrokerSkippedMessages"}', value: 1}
          - {labels: '{alertname="TidemarkGroupFarBehind"}', value: 1}
          - {labels: '{alertname="TidemarkGroupMessagesExpired"}', value: 1}
          - {labels: '{alertname="TidemarkGroupOverLagLimit"}', value: 1}
          - {labels: '{alertname="TidemarkGroupResetLost"}', value: 1}
          - {labels: '{alertname="TidemarkRunningGroupsOmitted"}', value: 1}
      - expr: 'count by (alertname) (ALERTS_FOR_STATE{job="tidemark", namespace="a"} == 15 * 60)'
        eval_time: 39m
        exp_samples:
          - {labels: '{alertname="TidemarkNodeDown"}', value: 3}
          - {labels: '{alertname="TidemarkNoLeader"}', value: 1}
      - expr: 'count by (alertname) (ALERTS{alertstate="firing", job="tidemark", namespace="a", alertname=~".*Missing"})'
        eval_time: 39m
        exp_samples:
          - {labels: '{alertname="TidemarkClusterMissing"}', value: 1}
      - expr: 'ALERTS{namespace="b"}'
        eval_time: 39m
        exp_samples: []
      - expr: 'ALERTS'
        eval_time: 60m
        exp_samples: []

  - name: a broker dies at 5, the node restarts and forgets the status at 10, and the broker measures again from 20
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", namespace="a", instance="n1"}'
        values: '1x30'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}'
        values: '1x30'
      - series: 'tidemark_group_status{job="tidemark", namespace="a", instance="n1", group="billing", status="STALLED"}'
        values: '1x9 stale _x10 1x3 stale'
      - series: 'tidemark_group_status{job="tidemark", namespace="a", instance="n1", group="billing", status="OK"}'
        values: '_x20 1 stale _x3 1x5'
      - series: 'tidemark_group_unknown_seconds{job="tidemark", namespace="a", instance="n1", group="billing"}'
        values: '_x5 20+60x14 stale'
      - series: 'tidemark_group_dead_letters_per_minute{job="tidemark", namespace="a", instance="n1", group="billing"}'
        values: '9x4 stale _x14 0x10'
    promql_expr_test:
      - expr: 'max by (alertname) (ALERTS_FOR_STATE{alertname="TidemarkGroupDeadLetters"})'
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="TidemarkGroupDeadLetters"}', value: 0}
      - expr: 'max by (alertname) (ALERTS_FOR_STATE{alertname="TidemarkGroupStalled"})'
        eval_time: 24m
        exp_samples:
          - {labels: '{alertname="TidemarkGroupStalled"}', value: 0}
      - expr: 'ALERTS{alertname=~"TidemarkGroup.*"}'
        eval_time: 25m
        exp_samples: []

  - name: the series of a group vanish with its broker, as on nodes of the previous release, until the broker is forgotten
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", namespace="a", instance="n1"}'
        values: '1x30'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}'
        values: '1x30'
      - series: 'tidemark_broker_attached{job="tidemark", namespace="a", instance="n1", broker="broker-a"}'
        values: '1x4 0x14 stale'
      - series: 'tidemark_group_status{job="tidemark", namespace="a", instance="n1", group="billing", status="STALLED"}'
        values: '1x4 stale'
    promql_expr_test:
      - expr: 'max by (alertname) (ALERTS_FOR_STATE{alertname="TidemarkGroupStalled"})'
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="TidemarkGroupStalled"}', value: 0}
      - expr: 'ALERTS{alertname=~"Tidemark.*"}'
        eval_time: 23m
        exp_samples: []

  - name: a stalled queue looks fine for a moment after a failover that no scrape sees
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", namespace="a", instance="n1"}'
        values: '1x10'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}'
        values: '1x10'
      - series: 'tidemark_broker_epoch{job="tidemark", namespace="a", instance="n1", broker="broker-a"}'
        values: '1x4 2x5'
      - series: 'tidemark_group_status{job="tidemark", namespace="a", instance="n1", group="billing", status="STALLED"}'
        values: '1x4 stale 1x4'
      - series: 'tidemark_group_status{job="tidemark", namespace="a", instance="n1", group="billing", status="OK"}'
        values: '_x5 1 stale'
    promql_expr_test:
      - expr: 'max by (alertname) (ALERTS_FOR_STATE{alertname="TidemarkGroupStalled"})'
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TidemarkGroupStalled"}', value: 0}

  - name: a group recovers while another broker is dead and a node that is cut off knows nothing
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", namespace="a", instance="n1"}'
        values: '1x10'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}'
        values: '1x10'
      - series: 'up{job="tidemark", namespace="a", instance="n2"}'
        values: '1x10'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n2"}'
        values: '0x10'
      - series: 'tidemark_broker_attached{job="tidemark", namespace="a", instance="n1", broker="broker-b"}'
        values: '0x10'
      - series: 'tidemark_group_unknown_seconds{job="tidemark", namespace="a", instance="n2", group="billing"}'
        values: '20+60x10'
      - series: 'tidemark_group_status{job="tidemark", namespace="a", instance="n1", group="billing", status="STALLED"}'
        values: '1x4 stale'
      - series: 'tidemark_group_status{job="tidemark", namespace="a", instance="n1", group="billing", status="OK"}'
        values: '_x5 1x5'
    promql_expr_test:
      - expr: 'max by (alertname) (ALERTS_FOR_STATE{alertname="TidemarkGroupStalled"})'
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="TidemarkGroupStalled"}', value: 0}
      - expr: 'ALERTS{alertname=~"TidemarkGroupStalled"}'
        eval_time: 5m
        exp_samples: []

  - name: a broker leaves out the age of the oldest message
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", namespace="a", instance="n1"}'
        values: '1x20'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}'
        values: '1x20'
      - series: 'tidemark_group_lag_seconds{job="tidemark", namespace="a", instance="n1", group="billing"}'
        values: '90000x9 stale _x4 0x5'
      - series: 'tidemark_group_status{job="tidemark", namespace="a", instance="n1", group="billing", status="LAGGING"}'
        values: '1x20'
    promql_expr_test:
      - expr: 'max by (alertname) (ALERTS_FOR_STATE{alertname="TidemarkGroupFarBehind"})'
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="TidemarkGroupFarBehind"}', value: 0}
      - expr: 'ALERTS{alertname=~"TidemarkGroupFarBehind"}'
        eval_time: 15m
        exp_samples: []

  - name: a node restarts between two scrapes, and counts the age of its snapshot from zero
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", namespace="a", instance="n1"}'
        values: '1x20'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}'
        values: '1x20'
      - series: 'process_uptime_seconds{job="tidemark", namespace="a", instance="n1"}'
        values: '1000+60x9 10+60x10'
      - series: 'tidemark_snapshot_age_seconds{job="tidemark", namespace="a", instance="n1"}'
        values: '400+60x9 10+60x10'
      - series: 'tidemark_troubles{job="tidemark", namespace="a", instance="n1"}'
        values: '1x9 0 1x9'
    promql_expr_test:
      - expr: 'max by (alertname) (ALERTS_FOR_STATE{alertname="TidemarkSnapshotsOld"})'
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="TidemarkSnapshotsOld"}', value: 0}
      - expr: 'max by (alertname) (ALERTS_FOR_STATE{alertname="TidemarkTrouble"})'
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="TidemarkTrouble"}', value: 0}

  - name: the alert about a follower lasts until that of the new leader fires
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", namespace="a", instance="n1"}'
        values: '1x20'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}'
        values: '1x20'
      - series: 'up{job="tidemark", namespace="a", instance="n2"}'
        values: '1x20'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n2"}'
        values: '1x20'
      - series: 'tidemark_leader{job="tidemark", namespace="a", instance="n1"}'
        values: '1x9 0x10'
      - series: 'tidemark_leader{job="tidemark", namespace="a", instance="n2"}'
        values: '0x9 1x10'
      - series: 'tidemark_follower_lag_entries{job="tidemark", namespace="a", instance="n1", follower="n3"}'
        values: '20000x9 stale'
      - series: 'tidemark_follower_lag_entries{job="tidemark", namespace="a", instance="n2", follower="n3"}'
        values: '_x10 20000x10'
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertstate="firing"})'
        eval_time: 14m
        exp_samples:
          - {labels: '{instance="n1"}', value: 1}
      - expr: 'count by (instance) (ALERTS{alertstate="firing"})'
        eval_time: 17m
        exp_samples:
          - {labels: '{instance="n2"}', value: 1}

  - name: different tables cannot be compared under load from 5, and a node is replaced at 15
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", namespace="a", instance="n1"}'
        values: '1x25'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}'
        values: '1x25'
      - series: 'up{job="tidemark", namespace="a", instance="n2"}'
        values: '1x25'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n2"}'
        values: '1x25'
      - series: 'tidemark_table_hash{job="tidemark", namespace="a", instance="n1"}'
        values: '1x4 10+1x20'
      - series: 'tidemark_table_hash{job="tidemark", namespace="a", instance="n2"}'
        values: '2x4 50+1x20'
      - series: 'tidemark_applied_index{job="tidemark", namespace="a", instance="n1"}'
        values: '5x4 10+9x20'
      - series: 'tidemark_applied_index{job="tidemark", namespace="a", instance="n2"}'
        values: '5x4 11+9x20'
      - series: 'process_start_time_seconds{job="tidemark", namespace="a", instance="n2"}'
        values: '0x14 900x10'
    promql_expr_test:
      - expr: 'max by (alertname) (ALERTS_FOR_STATE{alertname="TidemarkTablesDiffer"})'
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="TidemarkTablesDiffer"}', value: 0}
      - expr: 'ALERTS{alertname=~"TidemarkTablesDiffer"}'
        eval_time: 20m
        exp_samples: []

  - name: one pod is pending from 5, and its member is removed at 15
    interval: 1m
    input_series:
      - series: 'up{job="tidemark", namespace="a", instance="n1"}'
        values: '1x20'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}'
        values: '1x20'
      - series: 'up{job="tidemark", namespace="a", instance="n2"}'
        values: '1x20'
      - series: 'tidemark_ready{job="tidemark", namespace="a", instance="n2"}'
        values: '1x20'
      - series: 'up{job="tidemark", namespace="a", instance="n3"}'
        values: '1x4 stale'
      - series: 'tidemark_leader{job="tidemark", namespace="a", instance="n1"}'
        values: '1x20'
      - series: 'tidemark_stalled_followers{job="tidemark", namespace="a", instance="n1"}'
        values: '0x20'
      - series: 'tidemark_follower_lag_entries{job="tidemark", namespace="a", instance="n1", follower="n2"}'
        values: '0x20'
      - series: 'tidemark_follower_lag_entries{job="tidemark", namespace="a", instance="n1", follower="n3"}'
        values: '0x14 stale'
    promql_expr_test:
      - expr: 'count by (alertname, instance) (ALERTS{alertstate="firing"})'
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="TidemarkNodeDown", instance="n3"}', value: 1}
      - expr: 'ALERTS{alertname=~"Tidemark.*"}'
        eval_time: 15m
        exp_samples: []

  - name: one of two leaders is down from 5, and returns as a follower at 10
    interval: 1m
    input_series:
      - {series: 'up{job="tidemark", namespace="a", instance="n1"}', values: '1x15'}
      - {series: 'tidemark_ready{job="tidemark", namespace="a", instance="n1"}', values: '1x15'}
      - {series: 'tidemark_leader{job="tidemark", namespace="a", instance="n1"}', values: '1x15'}
      - {series: 'up{job="tidemark", namespace="a", instance="n2"}', values: '1x4 0x4 1x5'}
      - {series: 'tidemark_ready{job="tidemark", namespace="a", instance="n2"}', values: '1x4 stale _x4 1x5'}
      - {series: 'tidemark_leader{job="tidemark", namespace="a", instance="n2"}', values: '1x4 stale _x4 0x5'}
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="TidemarkClusterSplit", alertstate="firing"})'
        eval_time: 9m
        exp_samples:
          - {labels: '{}', value: 1}
      - {expr: 'ALERTS{alertname="TidemarkClusterSplit"}', eval_time: 14m, exp_samples: []}
