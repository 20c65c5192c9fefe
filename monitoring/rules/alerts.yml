# Each alert carries the code of its problem, the same as in `mkctl status` and in the logs; run-books are by code.
# `runbook_url` is the path in this repository: put the address where you keep the operator's guide before it.
groups:
  - name: microkernel.cluster
    rules:
      - alert: MicrokernelHealthCritical
        expr: max by (job) (microkernel_health_severity) == 2
        for: 2m
        labels: { severity: critical, code: MK-HEALTH }
        annotations:
          summary: 'The health of {{ $labels.job }} is critical'
          description: 'A service is down or at risk. Run mkctl status for the cause.'
          runbook_url: docs/operator-guide/runbooks.md#mk-health
      - alert: MicrokernelHealthWarning
        expr: max by (job) (microkernel_health_severity) > 0
        for: 15m
        labels: { severity: warning, code: MK-HEALTH }
        annotations:
          summary: '{{ $labels.job }} has not been well for 15 minutes'
          description: 'Run mkctl status for the cause.'
          runbook_url: docs/operator-guide/runbooks.md#mk-health
      - alert: MicrokernelDrillFails
        expr: min by (job, node) (microkernel_drill_survives) == 0
        for: 15m
        labels: { severity: warning, code: MK-DRILL }
        annotations:
          summary: 'Services would not survive the loss of {{ $labels.node }}'
          description: 'Run mkctl drill for the obstacle.'
          runbook_url: docs/operator-guide/runbooks.md#mk-drill
      - alert: MicrokernelQuorumLost
        expr: microkernel_quorate == 0
        for: 30s
        labels: { severity: critical, code: MK-QUORUM-LOST }
        annotations:
          summary: '{{ $labels.instance }} has no quorum'
          description: 'It stops what it runs, and starts nothing, until it is in touch with a majority again.'
          runbook_url: docs/operator-guide/runbooks.md#mk-quorum-lost
      - alert: MicrokernelNoLeader
        expr: sum by (job) (microkernel_leader) == 0
        for: 1m
        labels: { severity: critical, code: MK-NO-LEADER }
        annotations:
          summary: '{{ $labels.job }} has no leader'
          description: 'Nothing is started, moved or recovered.'
          runbook_url: docs/operator-guide/runbooks.md#mk-no-leader
      - alert: MicrokernelLeaderChanges
        expr: max by (job) (increase(microkernel_raft_leader_changes_total[15m])) > 3
        labels: { severity: warning, code: MK-LEADER-CHANGES }
        annotations:
          summary: '{{ $labels.job }} changed its leader {{ printf "%.0f" $value }} times in 15 minutes'
          description: 'Slow disks, lost packets or starved hosts end leaderships. Each change delays recovery.'
          runbook_url: docs/operator-guide/runbooks.md#mk-leader-changes
      - alert: MicrokernelNodeUnclean
        expr: max by (job, node) (microkernel_node_state{state="unclean"}) == 1
        for: 30s
        labels: { severity: critical, code: MK-NODE-UNCLEAN }
        annotations:
          summary: '{{ $labels.node }} is lost and not fenced'
          description: 'It may still run anything, so nothing of it is recovered.'
          runbook_url: docs/operator-guide/runbooks.md#mk-node-unclean
      - alert: MicrokernelNodeOffline
        expr: max by (job, node) (microkernel_node_state{state="offline"}) == 1
        for: 5m
        labels: { severity: warning, code: MK-NODE-OFFLINE }
        annotations:
          summary: '{{ $labels.node }} is offline'
          description: 'What it ran was recovered elsewhere; the cluster has less in reserve.'
          runbook_url: docs/operator-guide/runbooks.md#mk-node-offline
      - alert: MicrokernelMaintenance
        expr: max by (job) (microkernel_maintenance) == 1
        for: 1h
        labels: { severity: warning, code: MK-MAINTENANCE }
        annotations:
          summary: '{{ $labels.job }} has been in maintenance for over an hour'
          description: 'Nothing is started, stopped or recovered. It may have been forgotten.'
          runbook_url: docs/operator-guide/runbooks.md#mk-maintenance
      - alert: MicrokernelClockSkew
        expr: max by (job) (instance:microkernel_clock_offset_seconds) - min by (job) (instance:microkernel_clock_offset_seconds) > 1
        for: 2m
        labels: { severity: warning, code: MK-CLOCK-SKEW }
        annotations:
          summary: 'The clocks of {{ $labels.job }} differ by {{ printf "%.1f" $value }} s'
          description: 'Decisions do not depend on clocks, but times in logs and events do, and certificates.'
          runbook_url: docs/operator-guide/runbooks.md#mk-clock-skew
      - alert: MicrokernelScrapeFailed
        expr: >-
          up == 0 and on (job, instance) (last_over_time(microkernel_build_info[1d])
          unless on (job, node) microkernel_node_state{state="left"})
        for: 1m
        labels: { severity: critical, code: MK-SCRAPE-FAILED }
        annotations:
          summary: '{{ $labels.instance }} cannot be scraped by Prometheus'
          description: 'Its core is down, or the network between; no other alert can report on it.'
          runbook_url: docs/operator-guide/runbooks.md#mk-scrape-failed
      - alert: MicrokernelClusterSilent
        expr: count by (job) (last_over_time(microkernel_build_info[7d])) unless count by (job) (microkernel_build_info)
        for: 1m
        labels: { severity: critical, code: MK-SCRAPE-FAILED }
        annotations:
          summary: 'No node of {{ $labels.job }} reports'
          description: 'All may be off. Nothing is known of its resources, and no other alert can report on them.'
          runbook_url: docs/operator-guide/runbooks.md#mk-scrape-failed
      - alert: MicrokernelNoMetrics
        expr: absent(microkernel_build_info)
        for: 5m
        labels: { severity: critical, code: MK-SCRAPE-FAILED }
        annotations:
          summary: 'No core of Microkernel is scraped'
          description: 'Either all are down, or Prometheus looks in the wrong place.'
          runbook_url: docs/operator-guide/runbooks.md#mk-scrape-failed
  - name: microkernel.fencing
    rules:
      - alert: MicrokernelFencingDisabled
        expr: min by (job) (microkernel_fencing_enabled) == 0
        for: 5m
        labels: { severity: warning, code: MK-FENCING-DISABLED }
        annotations:
          summary: 'Fencing of {{ $labels.job }} is disabled'
          description: 'What a lost node ran is not recovered by itself.'
          runbook_url: docs/operator-guide/runbooks.md#mk-fencing-disabled
      - alert: MicrokernelFencingFailed
        expr: max by (job, node) (microkernel_node_fencing_failures) > 0
        labels: { severity: critical, code: MK-FENCING-FAILED }
        annotations:
          summary: '{{ $labels.node }} could not be fenced, {{ $value }} times'
          description: 'Nothing of it is recovered until a device verifies that it is off, or you say so.'
          runbook_url: docs/operator-guide/runbooks.md#mk-fencing-failed
      - alert: MicrokernelFenceDeviceDown
        expr: min by (job, device) (microkernel_fence_device_up) == 0
        for: 1m
        labels: { severity: critical, code: MK-FENCE-DEVICE }
        annotations:
          summary: 'Fence device {{ $labels.device }} does not answer'
          description: 'While it is broken, what a lost node ran stays down.'
          runbook_url: docs/operator-guide/runbooks.md#mk-fence-device
  - name: microkernel.resources
    rules:
      - alert: MicrokernelResourceFailed
        expr: max by (job, resource) (microkernel_resource_state{state="failed"}) == 1
        for: 30s
        labels: { severity: critical, code: MK-RESOURCE-FAILED }
        annotations:
          summary: '{{ $labels.resource }} has failed'
          description: 'It is active and broken, or could not be stopped.'
          runbook_url: docs/operator-guide/runbooks.md#mk-resource-failed
      - alert: MicrokernelResourceDown
        # The second half is for what is unknown, and for cores that give no verdicts.
        expr: >-
          (max by (job, resource) (microkernel_resource_availability{availability="down"})
          or (max by (job, resource) (microkernel_resource_wanted) == 1
            unless on (job, resource) microkernel_resource_state{state=~"started|starting|migrating"}
            unless on (job, resource) microkernel_resource_availability{availability=~"available|degraded|stopped"}))
          unless on (job, resource) microkernel_resource_planned_outage == 1
        for: 2m
        labels: { severity: critical, code: MK-RESOURCE-DOWN }
        annotations:
          summary: '{{ $labels.resource }} should run and does not'
          description: 'No node can or may run it.'
          runbook_url: docs/operator-guide/runbooks.md#mk-resource-down
      - alert: MicrokernelResourceDegraded
        expr: max by (job, resource) (microkernel_resource_availability{availability="degraded"}) > 0
        for: 5m
        labels: { severity: warning, code: MK-RESOURCE-DEGRADED }
        annotations:
          summary: '{{ $labels.resource }} is degraded'
          description: 'It serves, but not as it is declared.'
          runbook_url: docs/operator-guide/runbooks.md#mk-resource-degraded
      - alert: MicrokernelNodeUnhealthy
        expr: max by (job) (microkernel_problems{code="MK-NODE-UNHEALTHY"}) > 0
        for: 5m
        labels: { severity: warning, code: MK-NODE-UNHEALTHY }
        annotations:
          summary: 'A node is not healthy'
          description: 'The cluster keeps resources away from it.'
          runbook_url: docs/operator-guide/runbooks.md#mk-node-unhealthy
      - alert: MicrokernelResourceThreshold
        expr: max by (job, resource, node) (microkernel_resource_failures) >= on (job, resource) group_left () (max by (job, resource) (microkernel_resource_migration_threshold) > 0)
        labels: { severity: warning, code: MK-RESOURCE-FAILURES }
        annotations:
          summary: '{{ $labels.resource }} failed {{ $value }} times on {{ $labels.node }}, its threshold'
          description: 'It does not run there again until its failures are cleaned up or have aged.'
          runbook_url: docs/operator-guide/runbooks.md#mk-resource-failures
  - name: microkernel.rings
    rules:
      - alert: MicrokernelRingFault
        expr: microkernel_ring_peer_heard == 0 and on (job, instance, peer) instance_peer:microkernel_rings_heard:count > 0
        for: 30s
        labels: { severity: warning, code: MK-RING-FAULT }
        annotations:
          summary: '{{ $labels.instance }} does not hear {{ $labels.peer }} on ring {{ $labels.ring }}'
          description: 'Other rings still carry the heartbeats.'
          runbook_url: docs/operator-guide/runbooks.md#mk-ring-fault
      - alert: MicrokernelSingleRing
        expr: instance_peer:microkernel_rings_heard:count == 1 and instance_peer:microkernel_rings:count > 1
        for: 1m
        labels: { severity: critical, code: MK-SINGLE-RING }
        annotations:
          summary: 'A single ring is left between {{ $labels.instance }} and {{ $labels.peer }}'
          description: 'One more fault, and a node is fenced.'
          runbook_url: docs/operator-guide/runbooks.md#mk-single-ring
  - name: microkernel.drivers
    rules:
      - alert: MicrokernelDriverUnreachable
        expr: microkernel_driver_active{driver!~"jobs|drill"} == 0
        for: 1m
        labels: { severity: critical, code: MK-DRIVER-UNREACHABLE }
        annotations:
          summary: 'Driver {{ $labels.driver }} of {{ $labels.instance }} does not answer'
          description: 'What it manages continues, unwatched; nothing of it can be started or stopped there.'
          runbook_url: docs/operator-guide/runbooks.md#mk-driver-unreachable
      - alert: MicrokernelSidecarUnreachable
        expr: microkernel_driver_active{driver=~"jobs|drill"} == 0
        for: 1m
        labels: { severity: warning, code: MK-DRIVER-UNREACHABLE }
        annotations:
          summary: 'The {{ $labels.driver }} sidecar of {{ $labels.instance }} does not answer'
          description: 'No service depends on it.'
          runbook_url: docs/operator-guide/runbooks.md#mk-driver-unreachable
      - alert: MicrokernelDriverUnwell
        expr: microkernel_driver_health < 2 and microkernel_driver_active == 1
        for: 5m
        labels: { severity: warning, code: MK-DRIVER-UNWELL }
        annotations:
          summary: 'Driver {{ $labels.driver }} of {{ $labels.instance }} cannot do all of its work'
          description: 'It says itself what is wrong.'
          runbook_url: docs/operator-guide/runbooks.md#mk-driver-unwell
      - alert: MicrokernelDriverRestarts
        expr: increase(microkernel_driver_restarts_total[15m]) > 2
        labels: { severity: warning, code: MK-DRIVER-RESTARTS }
        annotations:
          summary: 'Driver {{ $labels.driver }} of {{ $labels.instance }} ends again and again'
          description: 'It is restarted each time.'
          runbook_url: docs/operator-guide/runbooks.md#mk-driver-restarts
      - alert: MicrokernelSwapFailed
        expr: increase(microkernel_driver_swaps_total{result="rolled_back"}[1h]) > 0
        labels: { severity: warning, code: MK-SWAP-FAILED }
        annotations:
          summary: 'Driver {{ $labels.driver }} of {{ $labels.instance }} could not be replaced'
          description: 'The instance from before continues.'
          runbook_url: docs/operator-guide/runbooks.md#mk-swap-failed
  - name: microkernel.store
    rules:
      - alert: MicrokernelSlowDisk
        expr: instance:microkernel_raft_fsync_seconds:p99 > 0.1
        for: 5m
        labels: { severity: warning, code: MK-SLOW-DISK }
        annotations:
          summary: 'The disk of {{ $labels.instance }} takes {{ printf "%.2f" $value }} s for a write'
          description: 'Each change of the cluster waits for a majority of disks; very slow ones cost the leadership.'
          runbook_url: docs/operator-guide/runbooks.md#mk-slow-disk
      - alert: MicrokernelStoreFull
        expr: microkernel_store_size_bytes / microkernel_store_quota_bytes > 0.8
        for: 1m
        labels: { severity: critical, code: MK-STORE-FULL }
        annotations:
          summary: 'The store of {{ $labels.instance }} is {{ $value | humanizePercentage }} full'
          description: 'At 100 % it takes no more changes.'
          runbook_url: docs/operator-guide/runbooks.md#mk-store-full
  - name: microkernel.storage
    rules:
      - alert: MicrokernelDrbdDisconnected
        expr: microkernel_drbd_connection_state{state!~"connected|standalone"} == 1
        for: 1m
        labels: { severity: warning, code: MK-DRBD-DISCONNECTED }
        annotations:
          summary: 'DRBD {{ $labels.resource }} of {{ $labels.instance }} has lost {{ $labels.peer }} ({{ $labels.state }})'
          description: 'What is written now is on one side only.'
          runbook_url: docs/operator-guide/runbooks.md#mk-drbd-disconnected
      - alert: MicrokernelDrbdStandAlone
        expr: microkernel_drbd_connection_state{state="standalone"} == 1
        labels: { severity: critical, code: MK-DRBD-STANDALONE }
        annotations:
          summary: 'DRBD {{ $labels.resource }} of {{ $labels.instance }} does not try to reach {{ $labels.peer }} any more'
          description: 'It stays so until somebody connects it.'
          runbook_url: docs/operator-guide/runbooks.md#mk-drbd-standalone
      - alert: MicrokernelDrbdDiskless
        expr: microkernel_drbd_disk_state{state=~"diskless|failed"} == 1
        labels: { severity: critical, code: MK-DRBD-DISKLESS }
        annotations:
          summary: 'DRBD {{ $labels.resource }} of {{ $labels.instance }} has no disk for volume {{ $labels.volume }}'
          description: 'All reads and writes go over the network to the last copy.'
          runbook_url: docs/operator-guide/runbooks.md#mk-drbd-diskless
      - alert: MicrokernelDrbdMismatch
        expr: microkernel_drbd_mismatch == 1
        labels: { severity: critical, code: MK-DRBD-MISMATCH }
        annotations:
          summary: 'The copies of DRBD {{ $labels.resource }} differ'
          description: 'A failover may serve damaged data.'
          runbook_url: docs/operator-guide/runbooks.md#mk-drbd-mismatch
      - alert: MicrokernelDrbdOutOfSync
        expr: microkernel_drbd_out_of_sync_bytes > 0 and deriv(microkernel_drbd_out_of_sync_bytes[5m]) > 0
        for: 5m
        labels: { severity: warning, code: MK-DRBD-OUT-OF-SYNC }
        annotations:
          summary: 'DRBD {{ $labels.resource }} of {{ $labels.instance }}: {{ $labels.peer }} lacks {{ $value | humanize1024 }}B, and more each minute'
          description: 'If this node is lost now, that much is lost with it.'
          runbook_url: docs/operator-guide/runbooks.md#mk-drbd-out-of-sync
      - alert: MicrokernelDrbdSplitBrain
        expr: microkernel_drbd_split_brain == 1
        labels: { severity: critical, code: MK-DRBD-SPLIT-BRAIN }
        annotations:
          summary: 'DRBD {{ $labels.resource }}: both sides were written to'
          description: 'Somebody has to say whose changes are thrown away.'
          runbook_url: docs/operator-guide/runbooks.md#mk-drbd-split-brain
      - alert: MicrokernelArrayDegraded
        expr: microkernel_md_legs_missing > 0
        for: 1m
        labels: { severity: warning, code: MK-ARRAY-DEGRADED }
        annotations:
          summary: 'The array {{ $labels.resource }} lacks a leg'
          description: 'Another loss stops it.'
          runbook_url: docs/operator-guide/runbooks.md#mk-array-degraded
      - alert: MicrokernelPathsMissing
        expr: microkernel_multipath_paths_expected - on (job, instance, map) sum by (job, instance, map) (microkernel_multipath_paths{state="active"}) > 0
        for: 1m
        labels: { severity: warning, code: MK-PATHS-MISSING }
        annotations:
          summary: '{{ $labels.map }} of {{ $labels.instance }} lacks {{ $value }} paths'
          description: 'It works on the others.'
          runbook_url: docs/operator-guide/runbooks.md#mk-paths-missing
      - alert: MicrokernelIscsiSessionLost
        expr: microkernel_iscsi_session_up == 0
        for: 1m
        labels: { severity: critical, code: MK-ISCSI-SESSION-LOST }
        annotations:
          summary: '{{ $labels.instance }} has no session to {{ $labels.target }} at {{ $labels.portal }}'
          description: 'Other portals, where there are some, carry it.'
          runbook_url: docs/operator-guide/runbooks.md#mk-iscsi-session-lost
      - alert: MicrokernelIscsiTargetDown
        expr: microkernel_iscsi_target_up == 0
        for: 1m
        labels: { severity: critical, code: MK-ISCSI-TARGET-DOWN }
        annotations:
          summary: '{{ $labels.instance }} does not serve {{ $labels.target }} as declared'
          description: 'Something of the target is missing: a disk, a portal, or all of it.'
          runbook_url: docs/operator-guide/runbooks.md#mk-iscsi-target-down
      - alert: MicrokernelBondDegraded
        expr: microkernel_bonding_link_up == 0
        for: 1m
        labels: { severity: warning, code: MK-BOND-DEGRADED }
        annotations:
          summary: 'Link {{ $labels.link }} of {{ $labels.bond }} on {{ $labels.instance }} is down'
          description: 'The bond works on the others.'
          runbook_url: docs/operator-guide/runbooks.md#mk-bond-degraded
      - alert: MicrokernelDomainCrashed
        expr: increase(microkernel_xen_domain_crashes_total[15m]) > 0
        labels: { severity: critical, code: MK-XEN-CRASHED }
        annotations:
          summary: 'Virtual machine {{ $labels.domain }} of {{ $labels.instance }} has crashed'
          description: 'Its resource is restarted, where it has one. The alert ends 15 minutes after the last crash.'
          runbook_url: docs/operator-guide/runbooks.md#mk-xen-crashed
