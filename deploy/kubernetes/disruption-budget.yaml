# A range has three replicas however many pods there are, so any two pods may be its majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: massif
  labels:
    app.kubernetes.io/name: massif
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: massif
      app.kubernetes.io/component: node
