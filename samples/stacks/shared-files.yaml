# A cluster file system on the disk of dual-primary.yaml, mounted on both hosts at once. OCFS2 brings its own membership (o2cb), so it
# needs no lock manager beside it; GFS2 does: gfs2.yaml.
#
# Each host needs o2cb online, with both hosts in /etc/ocfs2/cluster.conf. Make the file system once, where the disk is promoted:
# mkfs.ocfs2 -N 2 --cluster-stack=o2cb --cluster-name=NAME /dev/drbd0
#
# DRBD suspends I/O until a lost host is fenced, and o2cb may reset the survivor if that takes too long. Raise both
# O2CB_IDLE_TIMEOUT_MS and O2CB_HEARTBEAT_THRESHOLD as docs/operator-guide/shared-disks.md describes.
kind: Resource
metadata: { name: files }
spec:
  agent: ocf:heartbeat:Filesystem
  clone: { interleave: true }
  parameters: { device: /dev/drbd0, directory: /srv, fstype: ocfs2 }
---
kind: Colocation
metadata: { name: files-with-disk }
spec: { resource: files, with: r0, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: disk-then-files }
spec: { first: r0, then: files, firstAction: Promote, thenAction: Start }
