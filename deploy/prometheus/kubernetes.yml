# Scrapes each pod of ../kubernetes at its address. For the workers of a site, write vclock-eu in `regex` and `server_name`.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: vclock
    kubernetes_sd_configs:
      - role: pod
    relabel_configs:
      - action: keep
        source_labels:
          - __meta_kubernetes_pod_label_app_kubernetes_io_name
          - __meta_kubernetes_pod_container_port_name
        regex: vclock;admin
      # A pod keeps its name when its address changes.
      - source_labels: [__meta_kubernetes_pod_name]
        target_label: instance
    scheme: https
    # The address of a pod is not in its certificate, but the name of the Service is.
    tls_config: { ca_file: ca.crt, server_name: vclock }
    authorization: { credentials_file: prometheus.token }
