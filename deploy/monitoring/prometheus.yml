# Scrapes the cluster of ./muster up. For another one, change the token file and the targets, and keep the labels.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: muster
    # muster_build_info has the label "kind" too.
    honor_labels: true
    authorization:
      credentials_file: ../../data/conf/status.token
    # An encrypted cluster on other machines needs these two lines. The page /certificates of a node is muster.pem.
    # scheme: https
    # tls_config: {ca_file: muster.pem, server_name: muster}
    static_configs:
      - {targets: ['127.0.0.1:20007'], labels: {cluster: local, kind: master, node: master-0}}
      - {targets: ['127.0.0.1:20017'], labels: {cluster: local, kind: master, node: master-1}}
      - {targets: ['127.0.0.1:20027'], labels: {cluster: local, kind: master, node: master-2}}
      - {targets: ['127.0.0.1:20032'], labels: {cluster: local, kind: session, node: session-1}}
      - {targets: ['127.0.0.1:20042'], labels: {cluster: local, kind: session, node: session-2}}
      - {targets: ['127.0.0.1:20052'], labels: {cluster: local, kind: game, node: game-1}}
      - {targets: ['127.0.0.1:20062'], labels: {cluster: local, kind: game, node: game-2}}
      - {targets: ['127.0.0.1:20072'], labels: {cluster: local, kind: match, node: match-1}}
      - {targets: ['127.0.0.1:20082'], labels: {cluster: local, kind: match, node: match-2}}
      - {targets: ['127.0.0.1:20037'], labels: {cluster: local, kind: world, node: world-1}}
      - {targets: ['127.0.0.1:20047'], labels: {cluster: local, kind: world, node: world-2}}
      - {targets: ['127.0.0.1:20090'], labels: {cluster: local, kind: admin, node: admin}}
