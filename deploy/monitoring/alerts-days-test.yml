# promtool test rules alerts-days-test.yml
# As alerts-test.yml, for the alerts that wait for days.
rule_files: [alerts.yml]
evaluation_interval: 12h
tests:
  - interval: 1m
    input_series:
      - {series: 'muster_build_info{cluster="good",version="1"}', values: 1x60 stale}
      - {series: 'muster_build_info{cluster="bad",version="1"}', values: 1x1600}
      - {series: 'muster_build_info{cluster="good",version="2"}', values: 1x1600}
      - {series: 'muster_build_info{cluster="bad",version="2"}', values: 1x1600}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterMixed",alertstate="firing",severity="ticket"})
        eval_time: 24h
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
