apiVersion: v2
name: microkernel
description: The core of an HA cluster on every node, with its drivers beside it.
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.28.0-0"
keywords: [high-availability, cluster, fencing, drbd, pacemaker]
