apiVersion: v1
kind: Service
metadata: { name: session }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: muster, role: session }
  ports:
    - { name: status, port: 8081 }
---
apiVersion: v1
kind: Service
metadata: { name: players }
spec:
  type: LoadBalancer
  # Keeps the addresses of players, by which session nodes limit connections.
  externalTrafficPolicy: Local
  selector: { app: muster, role: session }
  ports:
    - { name: tcp, port: 7000 }
    - { name: websocket, port: 7001 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: session }
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app: muster, role: session }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: session }
spec:
  serviceName: session
  # No replicas, so that `kubectl apply` keeps what `kubectl scale` has set.
  # The script "roll" replaces the pods of all kinds in the order of an upgrade.
  updateStrategy: { type: OnDelete }
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: { app: muster, role: session }
  template:
    metadata:
      labels: { app: muster, role: session }
    spec:
      terminationGracePeriodSeconds: 300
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
            matchLabels: { app: muster, role: session }
      containers:
        - name: session
          image: muster
          args: [session, --set, node.threads=compact, --set, capture.dir=,
            --set, session.tlsCertFile=/etc/muster/tls/tls.crt, --set, session.tlsKeyFile=/etc/muster/tls/tls.key]
          envFrom:
            - configMapRef: { name: muster }
          env:
            - name: MUSTER_NUMBER
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }
            - name: MUSTER_HOST
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
          ports:
            - { name: status, containerPort: 8081 }
            - { name: tcp, containerPort: 7000 }
            - { name: websocket, containerPort: 7001 }
            - { name: datagrams, containerPort: 7001, protocol: UDP }
          startupProbe: { httpGet: { path: /startedz, port: status }, periodSeconds: 5, failureThreshold: 60 }
          livenessProbe: { httpGet: { path: /livez, port: status }, periodSeconds: 10, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: status }, periodSeconds: 2, failureThreshold: 2 }
          lifecycle:
            preStop:
              exec:
                command: [/opt/muster/muster, leave, --self, --config, /etc/muster/session.conf, --grace, 270s]
          resources:
            requests: { cpu: "1", memory: 2048Mi }
            limits: { memory: 2048Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: secrets, mountPath: /etc/muster/secrets, readOnly: true }
            - { name: tls, mountPath: /etc/muster/tls, readOnly: true }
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
              - { key: players.key, path: players.key }
        - { name: tls, secret: { secretName: players-tls, defaultMode: 0440 } }
        - { name: shm, emptyDir: { medium: Memory, sizeLimit: 512Mi } }
        - { name: tmp, emptyDir: {} }
