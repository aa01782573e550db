apiVersion: v1
kind: Service
metadata: { name: master }
spec:
  clusterIP: None
  # A master is ready only after it has found the others.
  publishNotReadyAddresses: true
  selector: { app: muster, role: master }
  ports:
    - { name: status, port: 20007 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: master }
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels: { app: muster, role: master }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: master }
spec:
  serviceName: master
  replicas: 3
  # The first master cannot become ready without a second one.
  podManagementPolicy: Parallel
  # The script "roll" replaces the pods of all kinds in the order of an upgrade.
  updateStrategy: { type: OnDelete }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: { app: muster, role: master }
  template:
    metadata:
      labels: { app: muster, role: master }
    spec:
      terminationGracePeriodSeconds: 120
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      priorityClassName: muster-master
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: muster, role: master }
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app: muster, role: master }
      containers:
        - name: master
          image: muster
          args: [master, --set, node.threads=compact]
          envFrom:
            - configMapRef: { name: muster }
          env:
            - name: MUSTER_NUMBER
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }
            - name: MUSTER_HOST
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
          ports:
            - { name: status, containerPort: 20007 }
          startupProbe: { httpGet: { path: /startedz, port: status }, periodSeconds: 5, failureThreshold: 720 }
          livenessProbe: { httpGet: { path: /livez, port: status }, periodSeconds: 10, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: status }, periodSeconds: 2, failureThreshold: 2 }
          lifecycle:
            preStop:
              exec:
                command: [/opt/muster/muster, leave, --self, --config, /etc/muster/master.conf, --grace, 90s]
          # No limit of processors: a throttled leader is replaced.
          resources:
            requests: { cpu: "2", memory: 3072Mi }
            limits: { memory: 3072Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: secrets, mountPath: /etc/muster/secrets, readOnly: true }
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
        - { name: shm, emptyDir: { medium: Memory, sizeLimit: 512Mi } }
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: state }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 20Gi }
