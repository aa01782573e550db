# Selects all pods of Muster, so all traffic to them that no policy allows is dropped.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: status }
spec:
  podSelector:
    matchLabels: { app: muster }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: { matchLabels: { app: muster } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
      ports: [{ port: status }]
---
# Nodes reach only the ports for commands and queries, and a backup only those of the consensus and the archive.
# Replies of archives arrive on any free port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: masters }
spec:
  podSelector:
    matchLabels: { role: master }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: role, operator: In, values: [master] }] }
      ports: [{ protocol: UDP }]
    - from:
        - podSelector: { matchExpressions: [{ key: role, operator: In, values: [session, game, match, world] }] }
      ports: [{ protocol: UDP, port: 20000 }, { protocol: UDP, port: 20005 }]
    - from:
        - podSelector: { matchLabels: { role: backup } }
      ports: [{ protocol: UDP, port: 20001 }, { protocol: UDP, port: 20004 }]
---
# Replies, the snapshot and the log arrive on any free port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: backup }
spec:
  podSelector:
    matchLabels: { role: backup }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: { matchLabels: { role: master } }
      ports: [{ protocol: UDP }]
---
# Events, replies and play packets arrive on any free port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: nodes }
spec:
  podSelector:
    matchExpressions: [{ key: role, operator: In, values: [session, game, match, world] }]
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions: [{ key: role, operator: In, values: [master, session, game, match, world] }]
      ports: [{ protocol: UDP }]
---
# Players connect from anywhere.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: players }
spec:
  podSelector:
    matchLabels: { role: session }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 7000 }, { port: 7001 }, { port: 7001, protocol: UDP }]
---
# For an ingress controller, scripts and Prometheus: /metrics is at the port of the API.
# kubectl port-forward needs no policy.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: operators }
spec:
  podSelector:
    matchLabels: { role: admin }
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: { matchLabels: { muster-operators: "true" } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
      ports: [{ port: 20090 }]
---
# For the ingress controller or the servers of a web site.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: web-sites }
spec:
  podSelector:
    matchLabels: { role: world }
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: { matchLabels: { muster-web-sites: "true" } }
      ports: [{ port: 8090 }]
