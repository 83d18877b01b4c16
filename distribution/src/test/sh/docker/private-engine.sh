#!/usr/bin/env bash
# Runs a command beside a Docker engine of its own, for a Debian machine that has none.
#
#   private-engine.sh COMMAND...
#
# The engine and the command share a network namespace without a way out. So the two base images of the Dockerfile are
# stand-ins: a minimal Debian with this machine's JDK, and the same with its Maven and the artifacts of an earlier build.
# It needs root, apt and micromamba. The programs and Debian's files stay in ~/.cache/massif-ci/docker.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../../.." && pwd)
kept=${XDG_CACHE_HOME:-$HOME/.cache}/massif-ci/docker
export PATH=$kept/engine/usr/sbin:$kept/engine/usr/bin:$kept/compose/bin:$PATH
# shellcheck source=distribution/src/main/launcher/massif
source "$root/distribution/src/main/launcher/massif"

# The engine's packages are only unpacked, because installing them would start a daemon for the whole machine.
download() {
  local package mirror
  rm -rf "$kept" && mkdir -p "$kept" && cd "$kept"
  apt-get update
  apt-get install -y --no-install-recommends debootstrap iproute2 iptables
  apt-get download containerd docker.io runc tini
  for package in *.deb; do dpkg --extract "$package" engine && rm "$package"; done
  micromamba create -y -p "$kept/compose" --override-channels -c conda-forge docker-compose
  # shellcheck disable=SC2016  # apt fills in the field
  mirror=$(apt-get indextargets --format '$(REPO_URI)' | grep -v security | sed -n 1p)
  debootstrap --variant=minbase "$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)" debian "$mirror"
  rm -f debian/etc/apt/sources.list debian/var/cache/apt/archives/*.deb
  touch complete
}

stop_engine() {
  local status=$?
  kill "$engine" && wait "$engine" || true
  rm -rf "$state" 2>/dev/null || true
  exit "$status"
}

start_engine() {
  local deadline=$((SECONDS + 60))
  export DOCKER_HOST=unix://$state/socket DOCKER_BUILDKIT=0
  ip link set lo up
  unshare --mount dockerd --host "$DOCKER_HOST" --data-root "$state/data" --exec-root "$state/run" --pidfile "$state/pid" \
    --iptables=false >"$state/log" 2>&1 </dev/null &
  engine=$!
  trap stop_engine EXIT
  until docker info >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "The Docker engine does not start: $(tail -5 "$state/log")" >&2; exit 1; }
    sleep 1
  done
}

import_image() { # NAME FOLDER: Debian with the files of the folder
  cp -a "$kept/debian/." "$2"
  tar --create -C "$2" . |
    docker import --change "ENV LANG=C.UTF-8 JAVA_HOME=/opt/java PATH=/opt/java/bin:/usr/local/bin:/usr/sbin:/usr/bin" - "$1" >/dev/null
}

import_stand_ins() {
  local jdk modules
  jdk=$(find_java javac) && jdk=${jdk%/bin/java}
  # Like a real JRE, the stand-in lacks the compiler and the other tools.
  modules=$("$jdk/bin/java" --list-modules | cut -d @ -f 1 |
    grep -vxE 'jdk\.(attach|compiler|editpad|hotspot\.agent|internal\.(ed|jvmstat|le|md|opt)|j(artool|avadoc|cmd|console|deps|di|link|package|shell|statd))')
  "$jdk/bin/jlink" --add-modules "${modules//$'\n'/,}" --generate-cds-archive --output "$state/jre/opt/java" >/dev/null
  import_image eclipse-temurin:25-jre "$state/jre"

  mkdir -p "$state"/maven/{opt,root/.m2,usr/local/bin}
  cp -rL "$jdk" "$state/maven/opt/java"
  cp -rL "$(dirname "$(readlink -f "$(command -v mvn)")")/.." "$state/maven/opt/maven"
  cp -r ~/.m2/repository "$state/maven/root/.m2"
  # Without these records Maven takes an artifact whichever repository it came from.
  find "$state/maven/root/.m2" -name _remote.repositories -delete
  printf '#!/bin/sh\nexec /opt/maven/bin/mvn --offline "$@"\n' >"$state/maven/usr/local/bin/mvn"
  chmod +x "$state/maven/usr/local/bin/mvn"
  import_image maven:3.10-eclipse-temurin-25 "$state/maven"
}

[ $# -gt 0 ] || { sed -n '2,8s/^# \{0,1\}//p' "$0" >&2; exit 2; }
if [ -z "${MASSIF_PRIVATE_ENGINE:-}" ]; then
  if [ "$(id -u)" != 0 ] || ! { command -v apt-get && command -v micromamba && unshare --net true; } >/dev/null 2>&1; then
    echo "SKIPPED: no Docker engine with Compose answers, and a private one needs root, apt and micromamba"
    exit 0
  fi
  "$root/massif" build # This fetches the artifacts for the stand-in of Maven.
  [ -e "$kept/complete" ] || (download) >/dev/null
  MASSIF_PRIVATE_ENGINE=yes exec unshare --net bash "$0" "$@"
fi
state=$(mktemp -d "${TMPDIR:-/tmp}/massif-docker.XXXXXX")
start_engine
import_stand_ins
echo "a private Docker engine runs, with stand-ins for the base images"
"$@"
