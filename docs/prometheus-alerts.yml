# Alert rules for Prometheus; see monitoring.md. They expect the job "quorate", and a label "cluster" on its targets.
groups:
  - name: quorate
    rules:
      - alert: QuorateCritical
        expr: max by (job, cluster, kind, subject) (quorate_problems{severity="critical"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }}: {{ $labels.kind }}{{ with $labels.subject }} of {{ . }}{{ end }}'
          description: Run quorate check on a node for the cause and the remedy.

      - alert: QuorateNoQuorum
        expr: max by (job, cluster) (quorate_quorate) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }}: no node that answers has quorum'
          description: Run clustat on every node before you switch any off.

      - alert: QuorateClusterSilent
        expr: max by (job, cluster) (up{job="quorate"}) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }}: no node answers'
          description: Check the nodes, their ricci, and the network to them.

      - alert: QuorateWarning
        expr: max by (job, cluster, kind, subject) (quorate_problems{severity="warning", kind!~".+-margin"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }}: {{ $labels.kind }}{{ with $labels.subject }} of {{ . }}{{ end }}'
          description: Run quorate check on a node for the cause and the remedy.

      - alert: QuorateMarginSmall
        expr: max by (job, cluster, kind, subject) (quorate_problems{severity="warning", kind=~".+-margin"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }}: {{ $labels.subject }} has come close to a timeout ({{ $labels.kind }})'
          description: Run quorate check on a node for the times, and for the command that raises the timeout.

      - alert: QuorateMarginShrinks
        expr: >-
          max by (job, cluster, kind, subject, part, action) (
          quorate_margin_longest_seconds / quorate_margin_limit_seconds > 0.6
          and quorate_margin_close_peaks == 0
          and time() - quorate_margin_longest_timestamp_seconds < 86400)
        for: 5m
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.cluster }}: {{ $labels.subject }} has used {{ $value | humanizePercentage }} of a timeout'
          description: It is the longest time of 30 days, and no warning yet. Look for what has changed in the last day.

      - alert: QuorateUnknown
        expr: max by (job, cluster, kind, subject) (quorate_problems{severity="unknown"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }}: {{ $labels.kind }}{{ with $labels.subject }} of {{ . }}{{ end }}'
          description: Run quorate check on a node for the cause and the remedy.

      - alert: QuorateStuck
        expr: max by (job, cluster, kind, subject) (quorate_problems{severity="busy"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }}: {{ $labels.kind }}{{ with $labels.subject }} of {{ . }}{{ end }}'
          description: clustat --why says what the service waits for.

      - alert: QuorateReplicaLags
        expr: max by (job, cluster, service, node) (quorate_instance_lag_bytes) > 256 * 1024 * 1024
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }}: the replica of {{ $labels.service }} on {{ $labels.node }} lags'
          description: Check that node's disk and network. A failover to it takes longer, or loses data if asynchronous.

      - alert: QuorateFencingUntested
        expr: time() - max by (job, cluster) (quorate_fence_tested_timestamp_seconds) > 3 * 3600
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }}: the fence devices have not been tested for hours'
          description: Run quorate check --now on a node.

      - alert: QuorateNodeSilent
        expr: up{job="quorate"} == 0 and on (job, cluster) up == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }}: {{ $labels.instance }} does not answer'
          description: Check the node, and its ricci and cmand.
