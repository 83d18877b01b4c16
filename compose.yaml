# "docker compose up": three nodes, a bank at work, and its monitoring.
# See docs/guide/docker-demo.md.
name: massif
include:
  - deploy/docker/docker-compose.yml
