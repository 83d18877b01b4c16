# Gives each pod the name that its node advertises.
apiVersion: v1
kind: Service
metadata:
  name: massif-nodes
  labels:
    app.kubernetes.io/name: massif
spec:
  clusterIP: None
  # No node is ready before init, or without a quorum. Both need the nodes to find each other.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: massif
    app.kubernetes.io/component: node
  ports:
    - {name: sql, port: 7432, targetPort: sql}
    - {name: rpc, port: 7532, targetPort: rpc}
    - {name: http, port: 7480, targetPort: http}
---
# Leads SQL clients to a node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: massif
  labels:
    app.kubernetes.io/name: massif
spec:
  selector:
    app.kubernetes.io/name: massif
    app.kubernetes.io/component: node
  ports:
    - {name: sql, port: 7432, targetPort: sql}
