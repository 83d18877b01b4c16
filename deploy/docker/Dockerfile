# An image of MassifDB, built from the sources. From the top folder of a checkout:
#   docker build -t massifdb -f deploy/docker/Dockerfile .
FROM maven:3.10-eclipse-temurin-25 AS build

WORKDIR /src
COPY . .
RUN MASSIF_NO_CACHE=1 bash massif build

FROM eclipse-temurin:25-jre

RUN groupadd --system massif \
 && useradd --system --gid massif --home-dir /var/lib/massif --create-home massif

COPY --from=build /src/distribution/target/massif /opt/massif
RUN ln -s /opt/massif/massif /usr/local/bin/massif
# The start-up cache fits one JVM and one path, so it is made here.
RUN massif train

USER massif
WORKDIR /var/lib/massif
RUN mkdir /var/lib/massif/data
VOLUME /var/lib/massif/data

# 7432 SQL, 7532 between nodes, 7480 HTTP (health, metrics, page)
EXPOSE 7432 7532 7480

# A node that is not yet part of an initialised cluster is alive, but not healthy.
HEALTHCHECK --interval=5s --timeout=3s --start-period=60s --retries=3 \
  CMD ["bash", "-c", "exec 3<>/dev/tcp/$(hostname)/7480 && printf 'GET /health HTTP/1.0\\r\\n\\r\\n' >&3 && head -1 <&3 | grep -q ' 200 '"]

ENTRYPOINT ["massif"]
CMD ["help"]
