# A volume group that both hosts use, on the disk of dual-primary.yaml: one volume has GFS2 with the guests' definitions, another is
# the disk of a guest of KVM that migrates live. In /etc/lvm/lvm.conf of each host set use_lvmlockd = 1, and a filter that rejects the
# disk below DRBD.
#
# Apply this; then, on one host:
#   vgcreate --shared guests /dev/drbd0
#   lvcreate -n files -L 1G guests && lvcreate -n guest -L 20G guests
#   mkfs.gfs2 -p lock_dlm -t CLUSTER:files -j 2 /dev/guests/files
#   vgchange -an guests && mkctl enable volumes
# and `mkctl enable guest` when /srv/guest.xml describes it.
kind: Resource
metadata: { name: dlm }
spec:
  agent: dlm:controld
---
kind: Resource
metadata: { name: lvmlockd }
spec:
  agent: dlm:lvmlockd
---
kind: Resource
metadata: { name: volumes }
spec:
  agent: ocf:heartbeat:LVM-activate
  targetRole: Stopped
  parameters: { vgname: guests, vg_access_mode: lvmlockd, activation_mode: shared }
  operations: [{ operation: Monitor, interval: 30s }]
---
kind: Resource
metadata: { name: files }
spec:
  agent: ocf:heartbeat:Filesystem
  parameters: { device: /dev/guests/files, directory: /srv, fstype: gfs2, options: noatime }
---
kind: Group
metadata: { name: locks }
spec: { members: [dlm, lvmlockd], clone: { interleave: true } }
---
kind: Group
metadata: { name: shared }
spec: { members: [volumes, files], clone: { interleave: true } }
---
kind: Colocation
metadata: { name: locks-with-disk }
spec: { resource: locks, with: r0, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: disk-then-locks }
spec: { first: r0, then: locks, firstAction: Promote, thenAction: Start }
---
kind: Colocation
metadata: { name: shared-with-locks }
spec: { resource: shared, with: locks, score: INFINITY }
---
kind: Order
metadata: { name: locks-then-shared }
spec: { first: locks, then: shared }
---
kind: Resource
metadata: { name: guest }
spec:
  agent: ocf:heartbeat:VirtualDomain
  targetRole: Stopped
  allowMigrate: true
  parameters: { config: /srv/guest.xml, hypervisor: "qemu:///system", migration_transport: ssh }
  operations: [{ operation: Monitor, interval: 30s }]
---
kind: Colocation
metadata: { name: guest-with-shared }
spec: { resource: guest, with: shared, score: INFINITY }
---
kind: Order
metadata: { name: shared-then-guest }
spec: { first: shared, then: guest }
