# "docker compose up": three nodes, a bank at work, and its monitoring.
# See docs/operations/docker-demo.md.
name: massif
include:
  - docker/docker-compose.yml
