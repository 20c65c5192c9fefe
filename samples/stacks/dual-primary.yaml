# A disk that DRBD replicates between n1 and n2 and that both may write to at once: for guests that migrate live (guest.yaml), or for a
# cluster file system (shared-files.yaml). Never put another file system on it.
kind: Resource
metadata: { name: r0 }
spec:
  agent: drbd:resource
  clone: { notify: true, promotable: { max: 2 } }
  parameters:
    dual-primary: "true"
    on.n1.address: 10.20.1.1:7789
    on.n2.address: 10.20.1.2:7789
    volume.0.device: /dev/drbd0
    volume.0.disk: /dev/disk/by-id/virtio-DATA
    create-metadata: if-missing
    initial-source: n1
