apiVersion: 1
providers:
  - name: MassifDB
    type: file
    options:
      path: /etc/grafana/dashboards
