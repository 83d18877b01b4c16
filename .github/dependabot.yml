# Dependabot proposes updates of the libraries, the actions and the images.
version: 2
updates:
  - package-ecosystem: maven
    directories: ["/", "/examples/*"]
    schedule: {interval: weekly}
    groups:
      patches:
        update-types: [patch]
    ignore:
      - dependency-name: "io.massifdb:*"
      # pom.xml says why each of these keeps its version.
      - dependency-name: "com.google.protobuf:*"
      - dependency-name: "com.ibm.icu:icu4j"
      - dependency-name: "org.apache.lucene:*"
      - dependency-name: "org.webjars.npm:*"
      - dependency-name: "net.jqwik:*"
        versions: ["[1.10,)"]

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}

  - package-ecosystem: docker
    directory: /deploy/docker
    schedule: {interval: weekly}
    ignore:
      # The image runs on the Java release with which the tests run.
      - dependency-name: eclipse-temurin
        update-types: ["version-update:semver-major"]

  - package-ecosystem: docker-compose
    directory: /deploy/docker
    schedule: {interval: weekly}
    ignore:
      - dependency-name: massifdb
