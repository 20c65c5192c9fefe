# GFS2 on the disk of dual-primary.yaml, mounted on both hosts at once, and the lock manager that it needs: without corosync.
#
# Make the file system once, where the disk is promoted: mkfs.gfs2 -p lock_dlm -t CLUSTER:files -j 2 /dev/drbd0
# CLUSTER is the name of this cluster, or what cluster-name says below. -j is the number of hosts.
kind: Resource
metadata: { name: dlm }
spec:
  agent: dlm:controld
  clone: { interleave: true }
---
kind: Resource
metadata: { name: files }
spec:
  agent: ocf:heartbeat:Filesystem
  clone: { interleave: true }
  parameters: { device: /dev/drbd0, directory: /srv, fstype: gfs2, options: noatime }
---
kind: Colocation
metadata: { name: files-with-dlm }
spec: { resource: files, with: dlm, score: INFINITY }
---
kind: Order
metadata: { name: dlm-then-files }
spec: { first: dlm, then: files }
---
kind: Colocation
metadata: { name: files-with-disk }
spec: { resource: files, with: r0, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: disk-then-files }
spec: { first: r0, then: files, firstAction: Promote, thenAction: Start }
