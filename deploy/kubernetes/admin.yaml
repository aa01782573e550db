apiVersion: v1
kind: Service
metadata: { name: admin }
spec:
  clusterIP: None
  selector: { app: muster, role: admin }
  ports:
    - { name: https, port: 20090 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: admin }
spec:
  serviceName: admin
  # Each replica would have tokens of its own.
  replicas: 1
  updateStrategy: { type: OnDelete }
  selector:
    matchLabels: { app: muster, role: admin }
  template:
    metadata:
      labels: { app: muster, role: admin }
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      # The volume of the backups can be mounted on one machine only, and the backup runs beside world-0.
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { statefulset.kubernetes.io/pod-name: world-0 }
      containers:
        - name: admin
          image: muster
          # The number of pods changes, and their volumes cannot be mounted here.
          args: [admin, --set, admin.host=0.0.0.0, --set, admin.hostsFile=, --set, admin.dataDir=]
          envFrom:
            - configMapRef: { name: muster }
          ports:
            - { name: https, containerPort: 20090 }
          startupProbe: { tcpSocket: { port: https }, periodSeconds: 5, failureThreshold: 60 }
          livenessProbe: { tcpSocket: { port: https }, periodSeconds: 10, failureThreshold: 6 }
          resources:
            requests: { cpu: 100m, memory: 2304Mi }
            limits: { memory: 2304Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: secrets, mountPath: /etc/muster/secrets, readOnly: true }
            - { name: state, mountPath: /var/lib/muster }
            - { name: backups, mountPath: /var/lib/muster/backups, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: secrets
          secret:
            secretName: muster
            defaultMode: 0440
            items:
              - { key: status.token, path: status.token }
              - { key: cluster.key, path: cluster.key }
              - { key: players.key, path: players.key }
              - { key: admin.token, path: admin.token }
              - { key: admin.pem, path: admin.pem }
              - { key: admin.key, path: admin.key }
        - { name: backups, persistentVolumeClaim: { claimName: backups } }
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: state }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 1Gi }
