apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: massif
  labels:
    app.kubernetes.io/name: massif
spec:
  serviceName: massif-nodes
  # A node is not ready without a quorum, so pods that waited for each other would never start.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: massif
      app.kubernetes.io/component: node
  template:
    metadata:
      labels:
        app.kubernetes.io/name: massif
        app.kubernetes.io/component: node
    spec:
      automountServiceAccountToken: false
      # The variables of a service named massif would begin with MASSIF_, as the node's options do.
      enableServiceLinks: false
      # The longest that preStop can keep a pod on which a majority depends. Otherwise a pod stops
      # within a minute.
      terminationGracePeriodSeconds: 86400
      securityContext:
        runAsNonRoot: true
        # The image names its user, and the kubelet can check only a number.
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Otherwise each start would open to the group the files that the node keeps private.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: massif
                  app.kubernetes.io/component: node
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          minDomains: 3
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: massif
              app.kubernetes.io/component: node
      containers:
        - name: massif
          image: massifdb
          # The image's own working directory belongs to another user.
          workingDir: /tmp
          command:
            - massif
            - start
            # Below the mount point, which belongs to root and so cannot be made private.
            - --data=/data/node
            - --sql=0.0.0.0:7432
            - --rpc=0.0.0.0:7532
            - --http=0.0.0.0:7480
            - --advertise-sql=$(POD).$(NODES)
            - --advertise-http=$(POD).$(NODES)
            # The founders. Further pods join through them, so the list never changes.
            - --join=massif-0.$(NODES):7532,massif-1.$(NODES):7532,massif-2.$(NODES):7532
            - --memory=80%
            - --drain-timeout=30s
            - --region=$(REGION)
            - --zone=$(ZONE)
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            # Kubernetes 1.35 copies these labels from the machine. Without them both are empty.
            - name: REGION
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/region']
            - name: ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            - name: NODES
              value: massif-nodes.$(NAMESPACE).svc.cluster.local
            # As variables, these two also lead `massif node` and `massif range` to this node.
            - name: MASSIF_ADVERTISE_RPC
              value: $(POD).$(NODES):7532
            - name: MASSIF_CERTS
              value: /etc/massif/certs
            # A pod comes back at another address, and the JVM would keep the old one for 30 s.
            - name: MASSIF_JAVA_OPTS
              value: -Dsun.net.inetaddr.ttl=5
          ports:
            - {name: sql, containerPort: 7432}
            - {name: rpc, containerPort: 7532}
            - {name: http, containerPort: 7480}
          # Not /health: a restart helps neither a node that waits for init nor one without a quorum.
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health, port: http}
            # /health waits for the replicas. This is time for all others to learn the pod's new
            # address before the next pod stops. minReadySeconds would not hold up an eviction.
            initialDelaySeconds: 15
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            # A rollout ignores the disruption budget, and deletes a pod even while another is down.
            # So the pod keeps voting until its ranges can spare it. During the last sleep the
            # service stops sending new connections, and pods that are deleted together all pass.
            preStop:
              exec:
                command:
                  - bash
                  - -c
                  - |
                    while exec 3<>/dev/tcp/127.0.0.1/7480 &&
                      printf 'GET /health/spare HTTP/1.0\r\n\r\n' >&3 &&
                      read -r -t 30 _ status _ <&3 && [ "$status" = 503 ]; do
                      sleep 1
                    done
                    sleep 5
          resources:
            requests:
              cpu: "2"
              memory: 4Gi
            # At least 4Gi: under load a node needs the fifth that --memory leaves.
            limits:
              memory: 4Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: certs, mountPath: /etc/massif/certs, readOnly: true}
            # The JVM unpacks RocksDB's native library here.
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: certs
          secret:
            secretName: massif-node-certs
            # The files belong to root; the node reads them through fsGroup.
            defaultMode: 0440
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 100Gi
