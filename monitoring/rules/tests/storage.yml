rule_files: [../alerts.yml, ../recording.yml]
evaluation_interval: 15s
tests:
  - name: MicrokernelDrbdDisconnected
    interval: 15s
    input_series:
      - { series: 'microkernel_drbd_connection_state{job="mk",instance="a",driver="drbd",resource="r0",peer="n2",state="connecting"}', values: '1x20' }
      - { series: 'microkernel_drbd_connection_state{job="mk",instance="a",driver="drbd",resource="r0",peer="n3",state="connected"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 45s, alertname: MicrokernelDrbdDisconnected }
      - eval_time: 2m
        alertname: MicrokernelDrbdDisconnected
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-DRBD-DISCONNECTED, job: mk, instance: a, driver: drbd, resource: r0, peer: n2, state: connecting }
            exp_annotations:
              summary: 'DRBD r0 of a has lost n2 (connecting)'
              description: 'What is written now is on one side only.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-drbd-disconnected'
  - name: MicrokernelDrbdStandAlone
    interval: 15s
    input_series:
      - { series: 'microkernel_drbd_connection_state{job="mk",instance="a",driver="drbd",resource="r0",peer="n2",state="standalone"}', values: '_ 1x20' }
    alert_rule_test:
      - { eval_time: 0s, alertname: MicrokernelDrbdStandAlone }
      - eval_time: 1m
        alertname: MicrokernelDrbdStandAlone
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-DRBD-STANDALONE, job: mk, instance: a, driver: drbd, resource: r0, peer: n2, state: standalone }
            exp_annotations:
              summary: 'DRBD r0 of a does not try to reach n2 any more'
              description: 'It stays so until somebody connects it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-drbd-standalone'
  - name: MicrokernelDrbdDiskless
    interval: 15s
    input_series:
      - { series: 'microkernel_drbd_disk_state{job="mk",instance="a",driver="drbd",resource="r0",volume="0",state="diskless"}', values: '_ 1x20' }
      - { series: 'microkernel_drbd_disk_state{job="mk",instance="a",driver="drbd",resource="r0",volume="1",state="uptodate"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 0s, alertname: MicrokernelDrbdDiskless }
      - eval_time: 1m
        alertname: MicrokernelDrbdDiskless
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-DRBD-DISKLESS, job: mk, instance: a, driver: drbd, resource: r0, volume: '0', state: diskless }
            exp_annotations:
              summary: 'DRBD r0 of a has no disk for volume 0'
              description: 'All reads and writes go over the network to the last copy.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-drbd-diskless'
  - name: MicrokernelDrbdMismatch
    interval: 15s
    input_series:
      - { series: 'microkernel_drbd_mismatch{job="mk",instance="a",driver="drbd",resource="r0"}', values: '0 1x20' }
    alert_rule_test:
      - { eval_time: 0s, alertname: MicrokernelDrbdMismatch }
      - eval_time: 1m
        alertname: MicrokernelDrbdMismatch
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-DRBD-MISMATCH, job: mk, instance: a, driver: drbd, resource: r0 }
            exp_annotations:
              summary: 'The copies of DRBD r0 differ'
              description: 'A failover may serve damaged data.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-drbd-mismatch'
  - name: MicrokernelDrbdOutOfSync
    interval: 15s
    input_series:
      - { series: 'microkernel_drbd_out_of_sync_bytes{job="mk",instance="a",driver="drbd",resource="r0",volume="0",peer="n2"}', values: '0+1024x60' }
      - { series: 'microkernel_drbd_out_of_sync_bytes{job="mk",instance="a",driver="drbd",resource="r0",volume="1",peer="n2"}', values: '90000-1024x60' }
    alert_rule_test:
      - { eval_time: 3m, alertname: MicrokernelDrbdOutOfSync }
      - eval_time: 8m
        alertname: MicrokernelDrbdOutOfSync
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-DRBD-OUT-OF-SYNC, job: mk, instance: a, driver: drbd, resource: r0, volume: '0', peer: n2 }
            exp_annotations:
              summary: 'DRBD r0 of a: n2 lacks 32kiB, and more each minute'
              description: 'If this node is lost now, that much is lost with it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-drbd-out-of-sync'
  - name: MicrokernelDrbdSplitBrain
    interval: 15s
    input_series:
      - { series: 'microkernel_drbd_split_brain{job="mk",instance="a",driver="drbd",resource="r0"}', values: '0 1x20' }
    alert_rule_test:
      - { eval_time: 0s, alertname: MicrokernelDrbdSplitBrain }
      - eval_time: 1m
        alertname: MicrokernelDrbdSplitBrain
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-DRBD-SPLIT-BRAIN, job: mk, instance: a, driver: drbd, resource: r0 }
            exp_annotations:
              summary: 'DRBD r0: both sides were written to'
              description: 'Somebody has to say whose changes are thrown away.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-drbd-split-brain'
  - name: MicrokernelArrayDegraded
    interval: 15s
    input_series:
      - { series: 'microkernel_md_legs_missing{job="mk",instance="a",driver="md",resource="files-array"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 45s, alertname: MicrokernelArrayDegraded }
      - eval_time: 2m
        alertname: MicrokernelArrayDegraded
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-ARRAY-DEGRADED, job: mk, instance: a, driver: md, resource: files-array }
            exp_annotations:
              summary: 'The array files-array lacks a leg'
              description: 'Another loss stops it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-array-degraded'
  - name: MicrokernelPathsMissing
    interval: 15s
    input_series:
      - { series: 'microkernel_multipath_paths_expected{job="mk",instance="a",driver="multipath",map="mpatha"}', values: '4x20' }
      - { series: 'microkernel_multipath_paths{job="mk",instance="a",driver="multipath",map="mpatha",state="active"}', values: '3x20' }
      - { series: 'microkernel_multipath_paths{job="mk",instance="a",driver="multipath",map="mpatha",state="failed"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 45s, alertname: MicrokernelPathsMissing }
      - eval_time: 2m
        alertname: MicrokernelPathsMissing
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-PATHS-MISSING, job: mk, instance: a, map: mpatha }
            exp_annotations:
              summary: 'mpatha of a lacks 1 paths'
              description: 'It works on the others.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-paths-missing'
  - name: MicrokernelIscsiSessionLost
    interval: 15s
    input_series:
      - { series: 'microkernel_iscsi_session_up{job="mk",instance="a",driver="iscsi",target="iqn.2026-01.org.lab:n2",portal="10.0.0.1:3260"}', values: '0x20' }
      - { series: 'microkernel_iscsi_session_up{job="mk",instance="a",driver="iscsi",target="iqn.2026-01.org.lab:n2",portal="10.0.1.1:3260"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 45s, alertname: MicrokernelIscsiSessionLost }
      - eval_time: 2m
        alertname: MicrokernelIscsiSessionLost
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-ISCSI-SESSION-LOST, job: mk, instance: a, driver: iscsi, target: 'iqn.2026-01.org.lab:n2', portal: '10.0.0.1:3260' }
            exp_annotations:
              summary: 'a has no session to iqn.2026-01.org.lab:n2 at 10.0.0.1:3260'
              description: 'Other portals, where there are some, carry it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-iscsi-session-lost'
  - name: MicrokernelIscsiTargetDown
    interval: 15s
    input_series:
      - { series: 'microkernel_iscsi_target_up{job="mk",instance="a",driver="iscsi",target="iqn.2026-01.org.lab:n2"}', values: '0x20' }
    alert_rule_test:
      - { eval_time: 45s, alertname: MicrokernelIscsiTargetDown }
      - eval_time: 2m
        alertname: MicrokernelIscsiTargetDown
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-ISCSI-TARGET-DOWN, job: mk, instance: a, driver: iscsi, target: 'iqn.2026-01.org.lab:n2' }
            exp_annotations:
              summary: 'a does not serve iqn.2026-01.org.lab:n2 as declared'
              description: 'Something of the target is missing: a disk, a portal, or all of it.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-iscsi-target-down'
  - name: MicrokernelBondDegraded
    interval: 15s
    input_series:
      - { series: 'microkernel_bonding_link_up{job="mk",instance="a",driver="bonding",bond="bond0",link="eth0"}', values: '0x20' }
      - { series: 'microkernel_bonding_link_up{job="mk",instance="a",driver="bonding",bond="bond0",link="eth1"}', values: '1x20' }
    alert_rule_test:
      - { eval_time: 45s, alertname: MicrokernelBondDegraded }
      - eval_time: 2m
        alertname: MicrokernelBondDegraded
        exp_alerts:
          - exp_labels: { severity: warning, code: MK-BOND-DEGRADED, job: mk, instance: a, driver: bonding, bond: bond0, link: eth0 }
            exp_annotations:
              summary: 'Link eth0 of bond0 on a is down'
              description: 'The bond works on the others.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-bond-degraded'
  - name: MicrokernelDomainCrashed
    interval: 15s
    input_series:
      - { series: 'microkernel_xen_domain_crashes_total{job="mk",instance="a",driver="xen",domain="vm1"}', values: '0 0 0 1x100' }
      - { series: 'microkernel_xen_domain_crashes_total{job="mk",instance="a",driver="xen",domain="vm2"}', values: '1x100' }
    alert_rule_test:
      - { eval_time: 30s, alertname: MicrokernelDomainCrashed }
      - { eval_time: 20m, alertname: MicrokernelDomainCrashed }
      - eval_time: 1m
        alertname: MicrokernelDomainCrashed
        exp_alerts:
          - exp_labels: { severity: critical, code: MK-XEN-CRASHED, job: mk, instance: a, driver: xen, domain: vm1 }
            exp_annotations:
              summary: 'Virtual machine vm1 of a has crashed'
              description: 'Its resource is restarted, where it has one. The alert ends 15 minutes after the last crash.'
              runbook_url: 'docs/operator-guide/runbooks.md#mk-xen-crashed'
