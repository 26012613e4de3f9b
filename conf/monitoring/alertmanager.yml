# An Alertmanager configuration for Tidemark's alerts. See docs/operating/monitoring.md.
# Replace each URL with that of your chat's or pager's webhook bridge.
route:
  receiver: tickets
  group_by: [alertname, job, namespace, broker, group]
  routes:
    # Only these should wake someone.
    - matchers: ['severity="critical"']
      receiver: on-call
    # One route for each team, by the names of its consumer groups.
    - matchers: ['group=~"billing.*"']
      receiver: billing-chat

receivers:
  - name: on-call
    webhook_configs:
      - url: http://127.0.0.1:8060/on-call
  - name: billing-chat
    webhook_configs:
      - url: http://127.0.0.1:8060/billing
  - name: tickets
    webhook_configs:
      - url: http://127.0.0.1:8060/tickets
