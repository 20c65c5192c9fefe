# Only hosts at these addresses get a name and keys by the boot token.
kind: Node
metadata: { name: n1 }
spec: { id: 1, addresses: [10.20.1.1, 10.1.4.1] }
---
kind: Node
metadata: { name: n2 }
spec: { id: 2, addresses: [10.20.1.2, 10.1.4.2] }
---
kind: Node
metadata: { name: n3 }
spec: { id: 3, addresses: [10.20.1.3, 10.1.4.3] }
---
kind: Node
metadata: { name: n4 }
spec: { id: 4, addresses: [10.20.1.4, 10.1.4.4] }
