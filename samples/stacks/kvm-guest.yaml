# A guest of KVM that migrates live, on the disk of dual-primary.yaml. On each host /etc/libvirt/ha/guest.xml describes it, with
# <source dev="/dev/drbd0"/> and cache="none", and root reaches the other host by ssh without a password.
kind: Resource
metadata: { name: guest }
spec:
  agent: ocf:heartbeat:VirtualDomain
  allowMigrate: true
  parameters: { config: /etc/libvirt/ha/guest.xml, hypervisor: "qemu:///system", migration_transport: ssh }
  operations:
    - { operation: Monitor, interval: 30s }
    - { operation: Stop, timeout: 3m }
---
kind: Colocation
metadata: { name: guest-with-disk }
spec: { resource: guest, with: r0, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: disk-then-guest }
spec: { first: r0, then: guest, firstAction: Promote, thenAction: Start }
---
# Reports each host's memory, less 2 GiB for the host itself: a guest runs only where it fits. Guests may share processors.
# hv_memory is Xen's; the agent would report 0 of it, and no guest would fit anywhere.
kind: Resource
metadata: { name: capacity }
spec:
  agent: ocf:heartbeat:NodeUtilization
  clone: {}
  parameters: { utilization_host_memory_reservation: "2048", utilization_cpu: "false", utilization_hv_memory: "false" }
  operations: [{ operation: Monitor, interval: 1m }]
