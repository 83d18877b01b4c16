# Prometheus of the Docker demo. Compose mounts ../monitoring/alerts.yml beside this file.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: massif
    static_configs:
      - targets: ["n1:7480", "n2:7480", "n3:7480"]
