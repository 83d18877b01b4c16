# Founds the cluster once all three founders answer. Run again, it changes nothing.
apiVersion: batch/v1
kind: Job
metadata:
  name: massif-init
  labels:
    app.kubernetes.io/name: massif
spec:
  # A job's image cannot be changed, so a job that stayed would fail the apply of an upgrade.
  ttlSecondsAfterFinished: 600
  template:
    metadata:
      labels:
        app.kubernetes.io/name: massif
        app.kubernetes.io/component: init
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: init
          image: massifdb
          workingDir: /tmp
          command:
            - massif
            - init
            - --rpc=massif-0.massif-nodes.$(NAMESPACE).svc.cluster.local:7532
            - --certs=/etc/massif/certs
            - --timeout=10m
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            # Without it, init would make up a password and print it into the pod's log.
            - name: MASSIF_PASSWORD
              valueFrom:
                secretKeyRef: {name: massif-superuser, key: password}
          resources:
            requests:
              cpu: 100m
              memory: 512Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: certs, mountPath: /etc/massif/certs, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: certs
          secret:
            secretName: massif-admin-certs
            defaultMode: 0440
        - name: tmp
          emptyDir: {}
