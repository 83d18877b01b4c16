# A secure cluster of MassifDB. See docs/operations/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

namespace: massif

resources:
  - namespace.yaml
  - services.yaml
  - statefulset.yaml
  - disruption-budget.yaml
  - init-job.yaml

# No image is published: build deploy/docker/Dockerfile and push it to a registry of yours.
images:
  - name: massifdb
    newName: registry.example.com/massifdb
    newTag: "0.4.0-SNAPSHOT"

# Decommission a node before you lower the count. It is never below 3.
replicas:
  - name: massif
    count: 3
