# Migrates live: it keeps running while it changes its node.
kind: Resource
metadata:
  name: counter
spec:
  agent: ocf:lab:counter
  allowMigrate: true
  operations:
    - { operation: monitor, interval: 2s }
