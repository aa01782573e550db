apiVersion: v1
kind: Namespace
metadata:
  name: muster
  labels: { pod-security.kubernetes.io/enforce: restricted }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: muster }
data:
  # Full names, with the namespace: a pod finds its own full name in /etc/hosts before DNS has it.
  MUSTER_MEMBERS: >-
    0=master-0.master.muster.svc.cluster.local:20000,
    1=master-1.master.muster.svc.cluster.local:20000,
    2=master-2.master.muster.svc.cluster.local:20000
  # The public name of the service "players".
  MUSTER_PLAYER_HOST: play.example.com
  # For more than one world node: a database server. docs/operating/packages.md lists the steps.
  # MUSTER_STORE_URL: postgresql://postgres.example.com:5432/store?user=muster
  # MUSTER_STORE_PASSWORD_FILE: /etc/muster/database/store.password
  # MUSTER_ACCOUNTS_URL: postgresql://postgres.example.com:5432/accounts?user=muster
  # MUSTER_ACCOUNTS_PASSWORD_FILE: /etc/muster/database/accounts.password
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: muster-master }
value: 1000000
description: Masters of Muster, without which no player can log in.
