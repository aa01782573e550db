# A cluster on one machine, to try the image. Run it in the unpacked archive: docker compose up --build --wait
# Players connect without TLS, so all ports are published on loopback only.
x-environment: &environment
  MUSTER_MEMBERS: 0=master-0:20000,1=master-1:20000,2=master-2:20000
  # Each container sees all processors, and polling threads of all nodes would compete for them.
  MUSTER_THREADS: compact
  # The sample games pay coins to anybody.
  MUSTER_SAMPLES: 'true'

x-health: &health
  interval: 5s
  timeout: 3s
  start_period: 5m

x-process: &process
  image: muster:local
  pull_policy: never
  depends_on:
    secrets: { condition: service_completed_successfully }
  restart: unless-stopped
  read_only: true
  # Libraries load native code from here.
  tmpfs: ['/tmp:exec,mode=1777']
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  shm_size: 512m
  ulimits: { nofile: 65536 }
  stop_grace_period: 30s
  # By default Docker keeps all output of a container.
  logging: { driver: json-file, options: { max-size: 16m, max-file: '5' } }

x-process-after-masters: &after-masters
  <<: *process
  depends_on:
    master-0: { condition: service_healthy }
    master-1: { condition: service_healthy }
    master-2: { condition: service_healthy }

# Compose stops these before the world nodes, so that their spools drain.
x-process-after-worlds: &after-worlds
  <<: *process
  depends_on:
    master-0: { condition: service_healthy }
    master-1: { condition: service_healthy }
    master-2: { condition: service_healthy }
    world-0: { condition: service_started }
    world-1: { condition: service_started }

name: muster

services:
  admin:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: *environment
    ports: ['127.0.0.1:20090:20090']
    command: [admin, --set, admin.host=0.0.0.0, --set, admin.hostsFile=/etc/muster/hosts-compose.json]
    healthcheck: { <<: *health, test: [CMD, bash, -c, 'true < /dev/tcp/127.0.0.1/20090'] }
    <<: *after-masters
    mem_limit: 2304m

  backup:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: *environment
    command: [--state, /var/lib/muster, --to, /var/lib/muster/backups, --keep, '48', --every, '3600']
    entrypoint: [/opt/muster/muster-backup]
    <<: *after-worlds
    # As process 1 the script would ignore SIGTERM.
    init: true
    mem_limit: 3072m

  game-0:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: { <<: *environment, MUSTER_NUMBER: '0', MUSTER_HOST: game-0 }
    command: [game]
    healthcheck: { <<: *health, test: [CMD, curl, -fsS, 'http://game-0:8082/readyz'] }
    <<: *after-worlds
    mem_limit: 2304m

  game-1:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: { <<: *environment, MUSTER_NUMBER: '1', MUSTER_HOST: game-1 }
    command: [game]
    healthcheck: { <<: *health, test: [CMD, curl, -fsS, 'http://game-1:8082/readyz'] }
    <<: *after-worlds
    mem_limit: 2304m

  master-0:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: { <<: *environment, MUSTER_NUMBER: '0', MUSTER_HOST: master-0 }
    command: [master]
    healthcheck: { <<: *health, test: [CMD, curl, -fsS, 'http://master-0:20007/readyz'] }
    <<: *process
    mem_limit: 3072m

  master-1:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: { <<: *environment, MUSTER_NUMBER: '1', MUSTER_HOST: master-1 }
    command: [master]
    healthcheck: { <<: *health, test: [CMD, curl, -fsS, 'http://master-1:20007/readyz'] }
    <<: *process
    mem_limit: 3072m

  master-2:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: { <<: *environment, MUSTER_NUMBER: '2', MUSTER_HOST: master-2 }
    command: [master]
    healthcheck: { <<: *health, test: [CMD, curl, -fsS, 'http://master-2:20007/readyz'] }
    <<: *process
    mem_limit: 3072m

  match-0:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: { <<: *environment, MUSTER_NUMBER: '0', MUSTER_HOST: match-0 }
    command: [match]
    healthcheck: { <<: *health, test: [CMD, curl, -fsS, 'http://match-0:8083/readyz'] }
    <<: *after-masters
    mem_limit: 1536m

  secrets:
    image: muster:local
    build: .
    volumes:
      - secrets:/etc/muster/secrets
    network_mode: none
    command: [/etc/muster/secrets]
    entrypoint: [/opt/muster/muster-secrets]
    pull_policy: build

  session-0:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: { <<: *environment, MUSTER_NUMBER: '0', MUSTER_HOST: session-0, MUSTER_PLAYER_HOST: 127.0.0.1 }
    ports: ['127.0.0.1:7000:7000', '127.0.0.1:7001:7001', '127.0.0.1:7001:7001/udp']
    command: [session, --set, session.plainAllowed=true]
    healthcheck: { <<: *health, test: [CMD, curl, -fsS, 'http://session-0:8081/readyz'] }
    <<: *after-masters
    mem_limit: 2048m

  session-1:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: { <<: *environment, MUSTER_NUMBER: '1', MUSTER_HOST: session-1, MUSTER_PLAYER_HOST: 127.0.0.1 }
    ports: ['127.0.0.1:7002:7002', '127.0.0.1:7003:7003', '127.0.0.1:7003:7003/udp']
    command: [session, --set, session.plainAllowed=true, --set, session.tcpPort=7002, --set, session.webSocketPort=7003]
    healthcheck: { <<: *health, test: [CMD, curl, -fsS, 'http://session-1:8081/readyz'] }
    <<: *after-masters
    mem_limit: 2048m

  world-0:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: { <<: *environment, MUSTER_NUMBER: '0', MUSTER_HOST: world-0 }
    command: [world]
    healthcheck: { <<: *health, test: [CMD, curl, -fsS, 'http://world-0:8084/readyz'] }
    <<: *after-masters
    mem_limit: 1792m

  world-1:
    volumes:
      - secrets:/etc/muster/secrets:ro
      - data:/var/lib/muster
    environment: { <<: *environment, MUSTER_NUMBER: '1', MUSTER_HOST: world-1 }
    command: [world]
    healthcheck: { <<: *health, test: [CMD, curl, -fsS, 'http://world-1:8084/readyz'] }
    <<: *after-masters
    mem_limit: 1792m

volumes:
  # Each process has a directory of its own in it. The web console reads the logs and captures of all.
  # The world nodes share the SQLite databases in the directory store, so the volume must be on a local disk.
  data:
  secrets:
