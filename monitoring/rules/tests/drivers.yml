rule_files: [../alerts.yml, ../recording.yml]
evaluation_interval: 15s
tests:
  - name: MicrokernelDriverUnreachable
    interval: 15s
    input_series:
      - { series: 'microkernel_driver_active{job="mk",instance="a",driver="ocf"}', values: '0x20' }
    alert_rule_test:
      - { eval_time: 45s, alertname: MicrokernelDriverUnreachable }
      - eval_time: 2m
        alertname: MicrokernelDriverUnreachable
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-DRIVER-UNREACHABLE, job: mk, instance: a, driver: ocf }
            exp_annotations:
              summary: 'Driver ocf of a does not answer'
              description: 'What it manages continues, unwatched; nothing of it can be started or stopped there.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-driver-unreachable'
  - name: MicrokernelSidecarUnreachable
    interval: 15s
    input_series:
      - { series: 'microkernel_driver_active{job="mk",instance="a",driver="jobs"}', values: '0x20' }
    alert_rule_test:
      - { eval_time: 2m, alertname: MicrokernelDriverUnreachable }
      - eval_time: 2m
        alertname: MicrokernelSidecarUnreachable
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-DRIVER-UNREACHABLE, job: mk, instance: a, driver: jobs }
            exp_annotations:
              summary: 'The jobs sidecar of a does not answer'
              description: 'No service depends on it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-driver-unreachable'
  - name: MicrokernelDriverUnwell
    interval: 15s
    input_series:
      - { series: 'microkernel_driver_active{job="mk",instance="a",driver="ocf"}', values: '1x40' }
      - { series: 'microkernel_driver_health{job="mk",instance="a",driver="ocf"}', values: '1x40' }
    alert_rule_test:
      - { eval_time: 4m, alertname: MicrokernelDriverUnwell }
      - eval_time: 6m
        alertname: MicrokernelDriverUnwell
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-DRIVER-UNWELL, job: mk, instance: a, driver: ocf }
            exp_annotations:
              summary: 'Driver ocf of a cannot do all of its work'
              description: 'It says itself what is wrong.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-driver-unwell'
  - name: MicrokernelDriverRestarts
    interval: 15s
    input_series:
      - { series: 'microkernel_driver_restarts_total{job="mk",instance="a",driver="ocf"}', values: '0 0 1 2 3 4 4x20' }
    alert_rule_test:
      - { eval_time: 15s, alertname: MicrokernelDriverRestarts }
      - eval_time: 3m
        alertname: MicrokernelDriverRestarts
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-DRIVER-RESTARTS, job: mk, instance: a, driver: ocf }
            exp_annotations:
              summary: 'Driver ocf of a ends again and again'
              description: 'It is restarted each time.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-driver-restarts'
  - name: MicrokernelSwapFailed
    interval: 15s
    input_series:
      - { series: 'microkernel_driver_swaps_total{job="mk",instance="a",driver="ocf",result="rolled_back"}', values: '0 0 1x20' }
      - { series: 'microkernel_driver_swaps_total{job="mk",instance="a",driver="ocf",result="swapped"}', values: '0 0 5x20' }
    alert_rule_test:
      - { eval_time: 15s, alertname: MicrokernelSwapFailed }
      - eval_time: 2m
        alertname: MicrokernelSwapFailed
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-SWAP-FAILED, job: mk, instance: a, driver: ocf, result: 'rolled_back' }
            exp_annotations:
              summary: 'Driver ocf of a could not be replaced'
              description: 'The instance from before continues.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-swap-failed'
