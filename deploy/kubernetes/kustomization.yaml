# A cluster for Kubernetes 1.28 or later. docs/operating/packages.md lists the two secrets that it needs.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: muster
resources:
  - cluster.yaml
  - master.yaml
  - session.yaml
  - game.yaml
  - match.yaml
  - world.yaml
  - admin.yaml
  - backup.yaml
  - network.yaml
images:
  - { name: muster, newName: registry.example.com/muster, newTag: local }
