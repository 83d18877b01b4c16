# Three nodes, their initialisation, a bank at work, Prometheus and Grafana.
# See docs/guide/docker-demo.md.

x-image: &image
  image: massifdb
  # It is built here, once, for n1. An image of that name in a registry is not ours.
  pull_policy: never

x-node: &node
  <<: *image
  restart: unless-stopped
  stop_grace_period: 30s

services:
  n1:
    <<: *node
    build:
      context: ../..
      dockerfile: deploy/docker/Dockerfile
    hostname: n1
    # A network of this demo's own, without TLS: this is what the variable admits.
    environment: &insecure
      MASSIF_INSECURE_LISTEN: "1"
      MASSIF_JAVA_OPTS: "-Xmx768m"
    command: start --data data --sql n1:7432 --rpc n1:7532 --http n1:7480 --join n1:7532,n2:7532,n3:7532 --insecure
    ports: ["127.0.0.1:7432:7432", "127.0.0.1:7480:7480"]
    volumes: ["data1:/var/lib/massif/data"]
  n2:
    <<: *node
    hostname: n2
    environment: *insecure
    command: start --data data --sql n2:7432 --rpc n2:7532 --http n2:7480 --join n1:7532,n2:7532,n3:7532 --insecure
    ports: ["127.0.0.1:7433:7432", "127.0.0.1:7481:7480"]
    volumes: ["data2:/var/lib/massif/data"]
  n3:
    <<: *node
    hostname: n3
    environment: *insecure
    command: start --data data --sql n3:7432 --rpc n3:7532 --http n3:7480 --join n1:7532,n2:7532,n3:7532 --insecure
    ports: ["127.0.0.1:7434:7432", "127.0.0.1:7482:7480"]
    volumes: ["data3:/var/lib/massif/data"]

  # Ends with 0; done again it changes nothing.
  init:
    <<: *image
    depends_on: [n1, n2, n3]
    restart: on-failure
    healthcheck: {disable: true}
    command: init --rpc n1:7532

  # Makes its tables anew, then transfers for a day.
  bank:
    <<: *image
    depends_on:
      init: {condition: service_completed_successfully}
    restart: on-failure
    healthcheck: {disable: true}
    environment:
      MASSIF_JAVA_OPTS: "-Xmx256m"
    command: workload bank --url jdbc:massif://n1:7432,n2:7432,n3:7432/massif --init --ranges 4 --connections 4 --seconds 86400

  prometheus:
    image: prom/prometheus:v2.53.5
    restart: unless-stopped
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../monitoring/alerts.yml:/etc/prometheus/alerts.yml:ro

  grafana:
    image: grafana/grafana:11.6.0
    depends_on: [prometheus]
    restart: unless-stopped
    # Anybody on this host may look, nobody logs in, and no usage is reported.
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/massif.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./grafana/datasources.yml:/etc/grafana/provisioning/datasources/massif.yml:ro
      - ./grafana/dashboards.yml:/etc/grafana/provisioning/dashboards/massif.yml:ro
      - ../monitoring/dashboard.json:/etc/grafana/dashboards/massif.json:ro

volumes:
  data1:
  data2:
  data3:
