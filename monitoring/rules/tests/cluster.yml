rule_files: [../alerts.yml, ../recording.yml]
evaluation_interval: 15s
tests:
  - name: MicrokernelQuorumLost
    interval: 15s
    input_series:
      - { series: 'microkernel_quorate{job="mk",instance="a"}', values: '1x3 0x10' }
      - { series: 'microkernel_quorate{job="mk",instance="b"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 1m, alertname: MicrokernelQuorumLost }
      - eval_time: 2m
        alertname: MicrokernelQuorumLost
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-QUORUM-LOST, job: mk, instance: a }
            exp_annotations:
              summary: 'a has no quorum'
              description: 'It stops what it runs, and starts nothing, until it is in touch with a majority again.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-quorum-lost'
  - name: MicrokernelNoLeader
    interval: 15s
    input_series:
      - { series: 'microkernel_leader{job="mk",instance="a"}', values: '1x3 0x10' }
      - { series: 'microkernel_leader{job="mk",instance="b"}', values: '0x20' }
    alert_rule_test:
      - { eval_time: 45s, alertname: MicrokernelNoLeader }
      - eval_time: 3m
        alertname: MicrokernelNoLeader
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-NO-LEADER, job: mk }
            exp_annotations:
              summary: 'mk has no leader'
              description: 'Nothing is started, moved or recovered.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-no-leader'
  - name: MicrokernelLeaderChanges
    interval: 15s
    input_series:
      - { series: 'microkernel_raft_leader_changes_total{job="mk",instance="a"}', values: '0x10 2 4 6 6x20' }
    alert_rule_test:
      - { eval_time: 2m, alertname: MicrokernelLeaderChanges }
      - eval_time: 6m
        alertname: MicrokernelLeaderChanges
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-LEADER-CHANGES, job: mk }
            exp_annotations:
              summary: 'mk changed its leader 6 times in 15 minutes'
              description: 'Slow disks, lost packets or starved hosts end leaderships. Each change delays recovery.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-leader-changes'
  - name: MicrokernelNodeUnclean
    interval: 15s
    input_series:
      - { series: 'microkernel_node_state{job="mk",instance="a",node="n2",state="online"}', values: '1x3 _x20' }
      - { series: 'microkernel_node_state{job="mk",instance="a",node="n2",state="unclean"}', values: '_x4 1x20' }
    alert_rule_test:
      - { eval_time: 1m, alertname: MicrokernelNodeUnclean }
      - eval_time: 2m
        alertname: MicrokernelNodeUnclean
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-NODE-UNCLEAN, job: mk, node: n2 }
            exp_annotations:
              summary: 'n2 is lost and not fenced'
              description: 'It may still run anything, so nothing of it is recovered.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-node-unclean'
  - name: MicrokernelNodeOffline
    interval: 15s
    input_series:
      - { series: 'microkernel_node_state{job="mk",instance="a",node="n2",state="offline"}', values: '1x40' }
      - { series: 'microkernel_node_state{job="mk",instance="a",node="n3",state="left"}', values: '1x40' }
    alert_rule_test:
      - { eval_time: 4m, alertname: MicrokernelNodeOffline }
      - eval_time: 6m
        alertname: MicrokernelNodeOffline
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-NODE-OFFLINE, job: mk, node: n2 }
            exp_annotations:
              summary: 'n2 is offline'
              description: 'What it ran was recovered elsewhere; the cluster has less in reserve.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-node-offline'
  - name: MicrokernelMaintenance
    interval: 1m
    input_series:
      - { series: 'microkernel_maintenance{job="mk",instance="a"}', values: '1x90' }
    alert_rule_test:
      - { eval_time: 50m, alertname: MicrokernelMaintenance }
      - eval_time: 70m
        alertname: MicrokernelMaintenance
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-MAINTENANCE, job: mk }
            exp_annotations:
              summary: 'mk has been in maintenance for over an hour'
              description: 'Nothing is started, stopped or recovered. It may have been forgotten.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-maintenance'
  - name: MicrokernelClockSkew
    interval: 15s
    input_series:
      - { series: 'microkernel_time_seconds{job="mk",instance="a"}', values: '0+15x20' }
      - { series: 'microkernel_time_seconds{job="mk",instance="b"}', values: '3+15x20' }
    alert_rule_test:
      - { eval_time: 1m, alertname: MicrokernelClockSkew }
      - eval_time: 4m
        alertname: MicrokernelClockSkew
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-CLOCK-SKEW, job: mk }
            exp_annotations:
              summary: 'The clocks of mk differ by 3.0 s'
              description: 'Decisions do not depend on clocks, but times in logs and events do, and certificates.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-clock-skew'
  - name: MicrokernelScrapeFailed
    interval: 15s
    input_series:
      - { series: 'up{job="mk",instance="a"}', values: '1x3 0x20' }
      - { series: 'microkernel_build_info{job="mk",instance="a",cluster="c",node="a",version="1"}', values: '1x3 stale' }
      - { series: 'up{job="other",instance="x"}', values: '0x20' }
      - { series: 'up{job="mk",instance="b"}', values: '1x3 0x20' }
      - { series: 'microkernel_build_info{job="mk",instance="b",cluster="c",node="b",version="1"}', values: '1x3 stale' }
      - { series: 'microkernel_node_state{job="mk",instance="c",node="b",state="left"}', values: '1x24' }
    alert_rule_test:
      - { eval_time: 1m, alertname: MicrokernelScrapeFailed }
      - eval_time: 3m
        alertname: MicrokernelScrapeFailed
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-SCRAPE-FAILED, job: mk, instance: a }
            exp_annotations:
              summary: 'a cannot be scraped by Prometheus'
              description: 'Its core is down, or the network between; no other alert can report on it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-scrape-failed'
  - name: MicrokernelClusterSilent
    interval: 15s
    input_series:
      - { series: 'microkernel_build_info{job="mk",instance="a"}', values: '1x3 stale' }
      - { series: 'microkernel_build_info{job="mk",instance="b"}', values: '1x11 stale' }
      - { series: 'microkernel_build_info{job="other",instance="c"}', values: '1x40' }
    alert_rule_test:
      - { eval_time: 3m30s, alertname: MicrokernelClusterSilent }
      - eval_time: 5m
        alertname: MicrokernelClusterSilent
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-SCRAPE-FAILED, job: mk }
            exp_annotations:
              summary: 'No node of mk reports'
              description: 'All may be off. Nothing is known of its resources, and no other alert can report on them.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-scrape-failed'
  - name: MicrokernelNoMetrics
    interval: 15s
    input_series:
      - { series: 'up{job="mk",instance="a"}', values: '0x40' }
    alert_rule_test:
      - { eval_time: 4m, alertname: MicrokernelNoMetrics }
      - eval_time: 6m
        alertname: MicrokernelNoMetrics
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-SCRAPE-FAILED }
            exp_annotations:
              summary: 'No core of Microkernel is scraped'
              description: 'Either all are down, or Prometheus looks in the wrong place.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-scrape-failed'
  - name: MicrokernelHealthCritical
    interval: 15s
    input_series:
      - { series: 'microkernel_health_severity{job="mk",instance="a"}', values: '2x80' }
    alert_rule_test:
      - { eval_time: 1m, alertname: MicrokernelHealthCritical }
      - eval_time: 3m
        alertname: MicrokernelHealthCritical
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-HEALTH, job: mk }
            exp_annotations:
              summary: 'The health of mk is critical'
              description: 'A service is down or at risk. Run mkctl status for the cause.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-health'
  - name: MicrokernelHealthWarning
    interval: 15s
    input_series:
      - { series: 'microkernel_health_severity{job="mk",instance="a"}', values: '1x30 2 1x50' }
    alert_rule_test:
      - { eval_time: 14m, alertname: MicrokernelHealthWarning }
      - eval_time: 16m
        alertname: MicrokernelHealthWarning
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-HEALTH, job: mk }
            exp_annotations:
              summary: 'mk has not been well for 15 minutes'
              description: 'Run mkctl status for the cause.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-health'
  - name: MicrokernelDrillFails
    interval: 15s
    input_series:
      - { series: 'microkernel_drill_survives{job="mk",instance="a",node="n1"}', values: '0x80' }
    alert_rule_test:
      - { eval_time: 14m, alertname: MicrokernelDrillFails }
      - eval_time: 16m
        alertname: MicrokernelDrillFails
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-DRILL, job: mk, node: n1 }
            exp_annotations:
              summary: 'Services would not survive the loss of n1'
              description: 'Run mkctl drill for the obstacle.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-drill'
