apiVersion: v1
kind: Service
metadata: { name: match }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: muster, role: match }
  ports:
    - { name: status, port: 8083 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: match }
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app: muster, role: match }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: match }
spec:
  serviceName: match
  # No replicas, so that `kubectl apply` keeps what `kubectl scale` has set.
  # The script "roll" replaces the pods of all kinds in the order of an upgrade.
  updateStrategy: { type: OnDelete }
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: { app: muster, role: match }
  template:
    metadata:
      labels: { app: muster, role: match }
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
            matchLabels: { app: muster, role: match }
      containers:
        - name: match
          image: muster
          args: [match, --set, node.threads=compact]
          envFrom:
            - configMapRef: { name: muster }
          env:
            - name: MUSTER_NUMBER
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }
            - name: MUSTER_HOST
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
          ports:
            - { name: status, containerPort: 8083 }
          startupProbe: { httpGet: { path: /startedz, port: status }, periodSeconds: 5, failureThreshold: 60 }
          livenessProbe: { httpGet: { path: /livez, port: status }, periodSeconds: 10, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: status }, periodSeconds: 2, failureThreshold: 2 }
          lifecycle:
            preStop:
              exec:
                command: [/opt/muster/muster, leave, --self, --config, /etc/muster/match.conf, --grace, 60s]
          resources:
            requests: { cpu: "1", memory: 1536Mi }
            limits: { memory: 1536Mi }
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
          requests: { storage: 1Gi }
