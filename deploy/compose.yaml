name: quorate

x-settings: &settings
  QUORATE_INITIAL_CLUSTER: n1=tcp://n1:2380,n2=tcp://n2:2380,n3=tcp://n3:2380
  QUORATE_INITIAL_CLUSTER_STATE: ${QUORATE_INITIAL_CLUSTER_STATE:-new}
  QUORATE_PROTOCOL: ${QUORATE_PROTOCOL:-raft}
  # Without compaction every store fills up, however few keys it has.
  QUORATE_AUTO_COMPACTION_RETENTION: 30m
  # 448 MiB. A member needs 128 MiB and four times the quota, so change it together with the memory limit.
  QUORATE_QUOTA_BACKEND_BYTES: '469762048'
  # The members have a network of their own, and their ports are published on loopback only.
  QUORATE_INSECURE: 'true'

x-member: &member
  build:
    context: ..
    dockerfile: deploy/Dockerfile
  restart: unless-stopped
  # A graceful shutdown takes at most ten seconds.
  stop_grace_period: 15s
  mem_limit: 2g
  read_only: true
  cap_drop: [ALL]
  healthcheck:
    # The script has no spaces, because Podman 4.3 splits it at each one.
    test: [CMD, node, -e, "fetch('http://127.0.0.1:2379/readyz').then(({ok})=>process.exit(ok?0:1))"]
    interval: 5s
    timeout: 5s
    start_period: 1m

services:
  n1:
    <<: *member
    hostname: n1
    environment:
      <<: *settings
      QUORATE_ADVERTISE_CLIENT_URLS: http://127.0.0.1:2379
    ports: ['127.0.0.1:2379:2379']
    volumes: ['n1:/var/lib/quorate']
  n2:
    <<: *member
    hostname: n2
    environment:
      <<: *settings
      QUORATE_ADVERTISE_CLIENT_URLS: http://127.0.0.1:22379
    ports: ['127.0.0.1:22379:2379']
    volumes: ['n2:/var/lib/quorate']
  n3:
    <<: *member
    hostname: n3
    environment:
      <<: *settings
      QUORATE_ADVERTISE_CLIENT_URLS: http://127.0.0.1:32379
    ports: ['127.0.0.1:32379:2379']
    volumes: ['n3:/var/lib/quorate']

volumes:
  n1:
  n2:
  n3:
