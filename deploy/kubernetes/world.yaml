apiVersion: v1
kind: Service
metadata: { name: world }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: muster, role: world }
  ports:
    - { name: status, port: 8084 }
    # Closed until the ConfigMap has MUSTER_READ_API_PORT=8090.
    - { name: read-api, port: 8090 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: world }
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app: muster, role: world }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: world }
spec:
  serviceName: world
  # SQLite cannot be shared between machines, so one pod has the databases on its volume. A second pod would have
  # other databases, and ends with an error. docs/operating/packages.md shows how to run several pods with PostgreSQL.
  # No replicas, so that `kubectl apply` keeps what `kubectl scale` has set.
  # The script "roll" replaces the pods of all kinds in the order of an upgrade.
  updateStrategy: { type: OnDelete }
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: { app: muster, role: world }
  template:
    metadata:
      labels: { app: muster, role: world }
    spec:
      terminationGracePeriodSeconds: 90
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: muster, role: world }
      containers:
        - name: world
          image: muster
          args: [world, --set, node.threads=compact]
          envFrom:
            - configMapRef: { name: muster }
          env:
            - name: MUSTER_NUMBER
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }
            - name: MUSTER_HOST
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
          ports:
            - { name: status, containerPort: 8084 }
          startupProbe: { httpGet: { path: /startedz, port: status }, periodSeconds: 5, failureThreshold: 60 }
          livenessProbe: { httpGet: { path: /livez, port: status }, periodSeconds: 10, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: status }, periodSeconds: 2, failureThreshold: 2 }
          lifecycle:
            preStop:
              exec:
                command: [/opt/muster/muster, leave, --self, --config, /etc/muster/world.conf, --grace, 60s]
          resources:
            requests: { cpu: "1", memory: 1792Mi }
            limits: { memory: 1792Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: secrets, mountPath: /etc/muster/secrets, readOnly: true }
            - { name: database, mountPath: /etc/muster/database, readOnly: true }
            - { name: state, mountPath: /var/lib/muster }
            - { name: shm, mountPath: /dev/shm }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: secrets
          secret:
            secretName: muster
            defaultMode: 0440
            items:
              - { key: status.token, path: status.token }
              - { key: cluster.key, path: cluster.key }
        # The passwords of a database server, if there is one.
        - { name: database, secret: { secretName: muster-database, defaultMode: 0440, optional: true } }
        - { name: shm, emptyDir: { medium: Memory, sizeLimit: 512Mi } }
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: state }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 20Gi }
