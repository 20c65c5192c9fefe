rule_files: [../alerts.yml, ../recording.yml]
evaluation_interval: 15s
tests:
  - name: MicrokernelResourceFailed
    interval: 15s
    input_series:
      - { series: 'microkernel_resource_state{job="mk",instance="a",resource="web",state="failed"}', values: '1x20' }
      - { series: 'microkernel_resource_state{job="mk",instance="a",resource="ip",state="started"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 15s, alertname: MicrokernelResourceFailed }
      - eval_time: 1m
        alertname: MicrokernelResourceFailed
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-RESOURCE-FAILED, job: mk, resource: web }
            exp_annotations:
              summary: 'web has failed'
              description: 'It is active and broken, or could not be stopped.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-resource-failed'
  - name: MicrokernelResourceDown
    interval: 15s
    input_series:
      - { series: 'microkernel_resource_wanted{job="mk",instance="a",resource="web"}', values: '1x20' }
      - { series: 'microkernel_resource_state{job="mk",instance="a",resource="web",state="stopped"}', values: '1x20' }
      - { series: 'microkernel_resource_wanted{job="mk",instance="a",resource="ip"}', values: '1x20' }
      - { series: 'microkernel_resource_state{job="mk",instance="a",resource="ip",state="started"}', values: '1x20' }
      - { series: 'microkernel_resource_wanted{job="mk",instance="a",resource="old"}', values: '0x20' }
      - { series: 'microkernel_resource_state{job="mk",instance="a",resource="old",state="stopped"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 1m, alertname: MicrokernelResourceDown }
      - eval_time: 3m
        alertname: MicrokernelResourceDown
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-RESOURCE-DOWN, job: mk, resource: web }
            exp_annotations:
              summary: 'web should run and does not'
              description: 'No node can or may run it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-resource-down'
  - name: MicrokernelResourceThreshold
    interval: 15s
    input_series:
      - { series: 'microkernel_resource_failures{job="mk",instance="a",resource="web",node="n1"}', values: '1 3' }
      - { series: 'microkernel_resource_migration_threshold{job="mk",instance="a",resource="web"}', values: '3 3' }
      - { series: 'microkernel_resource_failures{job="mk",instance="a",resource="ip",node="n1"}', values: '9 9' }
      - { series: 'microkernel_resource_migration_threshold{job="mk",instance="a",resource="ip"}', values: '0 0' }
    alert_rule_test:
      - { eval_time: 0s, alertname: MicrokernelResourceThreshold }
      - eval_time: 15s
        alertname: MicrokernelResourceThreshold
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-RESOURCE-FAILURES, job: mk, resource: web, node: n1 }
            exp_annotations:
              summary: 'web failed 3 times on n1, its threshold'
              description: 'It does not run there again until its failures are cleaned up or have aged.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-resource-failures'
  - name: MicrokernelResourceDegraded
    interval: 15s
    input_series:
      - { series: 'microkernel_resource_availability{job="mk",instance="a",resource="db",availability="degraded"}', values: '1x30' }
    alert_rule_test:
      - { eval_time: 1m, alertname: MicrokernelResourceDegraded }
      - eval_time: 6m
        alertname: MicrokernelResourceDegraded
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-RESOURCE-DEGRADED, job: mk, resource: db }
            exp_annotations:
              summary: 'db is degraded'
              description: 'It serves, but not as it is declared.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-resource-degraded'
  - name: MicrokernelNodeUnhealthy
    interval: 15s
    input_series:
      - { series: 'microkernel_problems{job="mk",instance="a",code="MK-NODE-UNHEALTHY"}', values: '1x30' }
    alert_rule_test:
      - { eval_time: 1m, alertname: MicrokernelNodeUnhealthy }
      - eval_time: 6m
        alertname: MicrokernelNodeUnhealthy
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-NODE-UNHEALTHY, job: mk }
            exp_annotations:
              summary: 'A node is not healthy'
              description: 'The cluster keeps resources away from it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-node-unhealthy'
  - name: MicrokernelResourceDown, started without a primary
    interval: 15s
    input_series:
      - { series: 'microkernel_resource_availability{job="mk",instance="a",resource="db",availability="down"}', values: '1x30' }
      - { series: 'microkernel_resource_state{job="mk",instance="a",resource="db",state="started"}', values: '1x30' }
    alert_rule_test:
      - { eval_time: 1m, alertname: MicrokernelResourceDown }
      - eval_time: 6m
        alertname: MicrokernelResourceDown
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-RESOURCE-DOWN, job: mk, resource: db }
            exp_annotations:
              summary: 'db should run and does not'
              description: 'No node can or may run it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-resource-down'
  - name: MicrokernelResourceDown, while its start is retried
    interval: 15s
    input_series:
      - { series: 'microkernel_resource_availability{job="mk",instance="a",resource="db",availability="down"}', values: '1x30' }
      - { series: 'microkernel_resource_state{job="mk",instance="a",resource="db",state="starting"}', values: '_x5 1 stale _x3 1 stale' }
    alert_rule_test:
      - { eval_time: 1m, alertname: MicrokernelResourceDown }
      - eval_time: 3m
        alertname: MicrokernelResourceDown
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-RESOURCE-DOWN, job: mk, resource: db }
            exp_annotations:
              summary: 'db should run and does not'
              description: 'No node can or may run it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-resource-down'
  - name: a first start pages nobody
    interval: 15s
    input_series:
      - { series: 'microkernel_resource_availability{job="mk",resource="db",availability="down"}', values: '1x20' }
      - { series: 'microkernel_resource_planned_outage{job="mk",resource="db"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 4m, alertname: MicrokernelResourceDown }
