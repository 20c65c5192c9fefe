# OCFS2 on the disk of dual-primary.yaml, with the cluster's membership and fencing instead of OCFS2's own (shared-files.yaml).
#
# Make the file system once, where "ocfs2" runs: mkfs.ocfs2 -N 2 --cluster-stack=pcmk --cluster-name=CLUSTER /dev/drbd0
kind: Resource
metadata: { name: dlm }
spec:
  agent: dlm:controld
---
kind: Resource
metadata: { name: ocfs2 }
spec:
  agent: dlm:ocfs2
---
kind: Resource
metadata: { name: files }
spec:
  agent: ocf:heartbeat:Filesystem
  parameters: { device: /dev/drbd0, directory: /srv, fstype: ocfs2, options: noatime }
---
kind: Group
metadata: { name: shared }
spec: { members: [dlm, ocfs2, files], clone: { interleave: true } }
---
kind: Colocation
metadata: { name: shared-with-disk }
spec: { resource: shared, with: r0, withRole: Promoted, score: INFINITY }
---
kind: Order
metadata: { name: disk-then-shared }
spec: { first: r0, then: shared, firstAction: Promote, thenAction: Start }
