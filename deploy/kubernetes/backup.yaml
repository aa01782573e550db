# The backup writes to this volume, and the admin pod reads it. docs/operating/packages.md shows how to use
# ReadWriteMany.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: backups }
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 100Gi }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: backup }
spec:
  schedule: "7 * * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 1800
  jobTemplate:
    spec:
      backoffLimit: 5
      activeDeadlineSeconds: 7200
      template:
        metadata:
          labels: { app: muster, role: backup }
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: { type: RuntimeDefault }
          # The SQLite databases are on the volume of world-0, and their locks work only on one machine.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels: { statefulset.kubernetes.io/pod-name: world-0 }
          containers:
            - name: backup
              image: muster
              command: [/opt/muster/muster-backup]
              args: [--state, /var/lib/muster, --to, /var/lib/muster/backups, --keep, "48",
                --ratings, "http://match-0.match.muster.svc.cluster.local:8083"]
              envFrom:
                - configMapRef: { name: muster }
              # The backup replays the log, so it has the JVM flags and the memory of a master.
              resources:
                requests: { cpu: 500m, memory: 3072Mi }
                limits: { memory: 3072Mi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: secrets, mountPath: /etc/muster/secrets, readOnly: true }
                - { name: state, mountPath: /var/lib/muster }
                - { name: backups, mountPath: /var/lib/muster/backups }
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
            - { name: state, persistentVolumeClaim: { claimName: state-world-0 } }
            - { name: backups, persistentVolumeClaim: { claimName: backups } }
            - { name: shm, emptyDir: { medium: Memory, sizeLimit: 512Mi } }
            - { name: tmp, emptyDir: {} }
