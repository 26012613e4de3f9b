# As alerts-missing-data-test.yml, for a case of 28 hours. A file has one interval, at which promtool evaluates all rules.
rule_files:
  - ../../../../conf/monitoring/alerts.yml

evaluation_interval: 1h

tests:
  - name: one backup at hour 1; the node restarts at 3, is gone from 5, and supplies another at 28
    interval: 1h
    input_series:
      - series: 'tidemark_backup_timestamp_seconds{job="tidemark", namespace="a", instance="n1"}'
        values: '0 3600 3600 0 0 _x23 100800'
      - series: 'tidemark_backup_timestamp_seconds{job="tidemark-without-backups", namespace="a", instance="n1"}'
        values: '0x28'
    promql_expr_test:
      - {expr: 'ALERTS{alertname="TidemarkBackupOld"}', eval_time: 26h, exp_samples: []}
      - expr: 'count by (job) (ALERTS{alertname="TidemarkBackupOld", alertstate="firing"})'
        eval_time: 27h
        exp_samples:
          - {labels: '{job="tidemark"}', value: 1}
      - {expr: 'ALERTS{alertname="TidemarkBackupOld"}', eval_time: 28h, exp_samples: []}
