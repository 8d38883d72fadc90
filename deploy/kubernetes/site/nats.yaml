# Values for the Helm chart nats/nats: three NATS servers, set up for workers.
config:
  cluster:
    enabled: true
    replicas: 3
  jetstream:
    enabled: true
    fileStore:
      pvc:
        size: 50Gi
    merge:
      # Otherwise, a power failure of all servers can lose confirmed updates.
      sync_interval: always
  merge:
    # Otherwise, the largest values do not fit into a message.
    max_payload: << 2MB >>
container:
  image:
    tag: 2.15-alpine
podTemplate:
  topologySpreadConstraints:
    kubernetes.io/hostname:
      maxSkew: 1
      whenUnsatisfiable: DoNotSchedule
