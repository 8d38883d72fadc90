# One server behind Caddy, with nightly backups. Enter your name and origin in vclock.env.
name: vclock-vm

x-vclock: &vclock
  image: vclock
  env_file: vclock.env
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Unlike the default driver, this one rotates the logs.
  logging: &logging { driver: local }

services:
  vclock:
    <<: *vclock
    build:
      context: ../..
      dockerfile: deploy/Dockerfile
    environment:
      VC_SERVERS: &servers s1=vclock:9990
      VC_PUBLIC_LISTEN: 0.0.0.0:7990
      # Docker takes the addresses of containers from these ranges. The public port is not published.
      VC_TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
    # The dashboard, for this machine only.
    ports: ["127.0.0.1:8990:8990"]
    volumes: ["data:/var/lib/vclock", "config:/etc/vclock", "backups:/var/lib/vclock-backups:ro"]
    # vc gives its server 15 s to stop.
    stop_grace_period: 20s
    ulimits:
      nofile: 65536

  caddy:
    image: caddy:2
    command: [/usr/local/bin/vclock-caddy, run, --config, /etc/caddy/Caddyfile]
    env_file: vclock.env
    environment:
      VC_PUBLIC_LISTEN: vclock:7990
    restart: unless-stopped
    logging: *logging
    # IPv4 only: Docker would pass on IPv6 connections without the client's address.
    ports: ["0.0.0.0:80:80", "0.0.0.0:443:443", "0.0.0.0:443:443/udp"]
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - ./vclock-caddy:/usr/local/bin/vclock-caddy:ro
      - caddy:/data
    # Each device takes two file descriptors.
    ulimits:
      nofile: 65536

  backup:
    <<: *vclock
    pull_policy: never
    depends_on: [vclock]
    environment:
      VC_SERVERS: *servers
    init: true
    healthcheck: { disable: true }
    # Every day at 03:00 UTC.
    entrypoint:
      - sh
      - -c
      - while sleep $$((86400 - ($$(date +%s) - 10800) % 86400)); do vclock-backup /var/lib/vclock-backups; done
    volumes:
      - ./vclock-backup:/usr/local/bin/vclock-backup:ro
      - config:/etc/vclock:ro
      - backups:/var/lib/vclock-backups

volumes:
  data:
  config:
  backups:
  caddy:
