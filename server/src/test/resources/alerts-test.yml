# What the alerts make of series that tell a story; read by promtool (MonitoringFilesTest).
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
              summary: 'n1 does not answer'
              description: 'The cluster goes on as long as a majority of its nodes does. Start the node again; its log says why it ended.'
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
              summary: 'No node of tidemark leads'
              description: 'Nothing can be committed or read. See that a majority of the nodes runs, and that they reach each other on their raft ports.'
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
              summary: 'The log''s disk of n2 has -6.519GiB left, or will have in 4 hours'
              description: 'At logFreeBytesMin the leader refuses all commits. Free some space.'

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
              summary: 'No node of tidemark leads'
              description: 'Nothing can be committed or read. See that a majority of the nodes runs, and that they reach each other on their raft ports.'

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
          - exp_labels: {severity: critical, instance: n1, reason: busy}
            exp_annotations:
              summary: 'n1 goes on refusing requests: busy'
              description: 'busy: more comes than the log takes. unavailable: there is no leader or no majority. no_space: a disk or the table is full. internal: see the node''s log.'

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
          - exp_labels: {severity: critical, instance: n1, reason: no_space}
            exp_annotations:
              summary: 'n1 goes on refusing requests: no_space'
              description: 'busy: more comes than the log takes. unavailable: there is no leader or no majority. no_space: a disk or the table is full. internal: see the node''s log.'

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
              summary: 'The nodes of tidemark hold different offsets'
              description: 'They have applied the same entries, and the hashes of their tables differ. "tidemark cluster status" shows which node is alone.'
