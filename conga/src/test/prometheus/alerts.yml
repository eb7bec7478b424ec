rule_files: [../../../../docs/prometheus-alerts.yml]
tests:
  - name: quorum is lost on one node, then on all of one cluster, and returns
    interval: 1m
    input_series:
      - series: 'quorate_quorate{job="quorate", cluster="a", instance="a1"}'
        values: 0x9 1
      - series: 'quorate_quorate{job="quorate", cluster="a", instance="a2"}'
        values: 1x4 0x4 1
      - series: 'quorate_quorate{job="quorate", cluster="b", instance="b1"}'
        values: 1x10
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: [{labels: '{alertname="QuorateNoQuorum"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []

  - name: one node stops answering, then all of one cluster
    interval: 1m
    input_series:
      - series: 'up{job="quorate", cluster="a", instance="a1"}'
        values: 0x15
      - series: 'up{job="quorate", cluster="a", instance="a2"}'
        values: 1x9 0x5
      - series: 'up{job="quorate", cluster="b", instance="b1"}'
        values: 1x15
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{alertname="QuorateNodeSilent"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{alertname="QuorateClusterSilent"}', value: 1}]

  - name: a quick failover wakes nobody, and a service that stays down does
    interval: 1m
    input_series:
      - series: 'quorate_problems{cluster="a", kind="service-down", severity="critical", subject="service:web"}'
        values: 1 stale 1 1
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
    alert_rule_test:
      - alertname: QuorateCritical
        eval_time: 3m
        exp_alerts:
          - exp_labels: {cluster: a, kind: service-down, severity: critical, subject: 'service:web'}
            exp_annotations:
              summary: 'a: service-down of service:web'
              description: Run quorate check on a node for the cause and the remedy.

  - name: a lasting lag and an old test of the fence devices each raise one alert
    interval: 1m
    input_series:
      - series: 'quorate_instance_lag_bytes{cluster="a", instance="n1", service="service:db", node="n2"}'
        values: 300000000x15 0x200
      - series: 'quorate_instance_lag_bytes{cluster="a", instance="n2", service="service:db", node="n2"}'
        values: 300000000x15 0x200
      - series: 'quorate_fence_tested_timestamp_seconds{cluster="a", instance="n1"}'
        values: 1x215
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{alertname="QuorateReplicaLags"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3h
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 210m
        exp_samples: [{labels: '{alertname="QuorateFencingUntested"}', value: 1}]

  - name: a new peak below a warning is told for a day, and a close one is left to the warning
    interval: 2m
    input_series:
      - series: 'quorate_margin_longest_seconds{cluster="a", kind="silence", subject="roomy"}'
        values: 5x800
      - series: 'quorate_margin_limit_seconds{cluster="a", kind="silence", subject="roomy"}'
        values: 10x800
      - series: 'quorate_margin_close_peaks{cluster="a", kind="silence", subject="roomy"}'
        values: 0x800
      - series: 'quorate_margin_longest_timestamp_seconds{cluster="a", kind="silence", subject="roomy"}'
        values: 0x800
      - series: 'quorate_margin_longest_seconds{cluster="a", kind="silence", subject="shrinks"}'
        values: 7x800
      - series: 'quorate_margin_limit_seconds{cluster="a", kind="silence", subject="shrinks"}'
        values: 10x800
      - series: 'quorate_margin_close_peaks{cluster="a", kind="silence", subject="shrinks"}'
        values: 0x800
      - series: 'quorate_margin_longest_timestamp_seconds{cluster="a", kind="silence", subject="shrinks"}'
        values: 0x800
      - series: 'quorate_margin_longest_seconds{cluster="a", kind="silence", subject="close"}'
        values: 8x800
      - series: 'quorate_margin_limit_seconds{cluster="a", kind="silence", subject="close"}'
        values: 10x800
      - series: 'quorate_margin_close_peaks{cluster="a", kind="silence", subject="close"}'
        values: 1x800
      - series: 'quorate_margin_longest_timestamp_seconds{cluster="a", kind="silence", subject="close"}'
        values: 0x800
      - series: 'quorate_problems{cluster="a", kind="token-margin", severity="warning", subject="close"}'
        values: 1x800
    promql_expr_test:
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="QuorateMarginShrinks", subject="shrinks"}', value: 1}
          - {labels: '{alertname="QuorateMarginSmall", subject="close"}', value: 1}
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 25h
        exp_samples: [{labels: '{alertname="QuorateMarginSmall", subject="close"}', value: 1}]
