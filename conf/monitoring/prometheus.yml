# Scrapes a local cluster (scripts/cluster start) and evaluates the alerts. Run it from this directory:
#   prometheus --config.file=prometheus.yml --web.listen-address=127.0.0.1:9090
# Nodes serve metrics on httpAddress:httpPort, which is on loopback by default. See docs/operating/monitoring.md for
# remote nodes and TLS.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ['127.0.0.1:9093']

scrape_configs:
  - job_name: tidemark
    static_configs:
      - targets: ['127.0.0.1:10923', '127.0.0.1:10933', '127.0.0.1:10943']
