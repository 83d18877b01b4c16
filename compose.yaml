# "docker compose up": three nodes and a bank at work. See docs/operations/docker-demo.md.
name: massif
include:
  - docker/docker-compose.yml
