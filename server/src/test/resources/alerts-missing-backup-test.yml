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

  - name: a certificate has 30 days left at hour 1; its node is gone from 3, and returns with a new one at 6
    interval: 1h
    input_series:
      - series: 'tidemark_certificate_expiry_timestamp_seconds{job="tidemark", namespace="a", instance="n1"}'
        values: '2595600x2 _x3 31536000'
      - series: 'tidemark_certificate_expiry_timestamp_seconds{job="tidemark-without-tls", namespace="a", instance="n1"}'
        values: '0x6'
    promql_expr_test:
      - {expr: 'ALERTS{alertname="TidemarkCertificateExpires"}', eval_time: 1h, exp_samples: []}
      - expr: 'count by (job) (ALERTS{alertname="TidemarkCertificateExpires", alertstate="firing"})'
        eval_time: 5h
        exp_samples:
          - {labels: '{job="tidemark"}', value: 1}
      - {expr: 'ALERTS{alertname="TidemarkCertificateExpires"}', eval_time: 6h, exp_samples: []}
