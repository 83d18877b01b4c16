# shellcheck shell=bash
# Installs what the checks need. .ci/run sources it, and gets the launcher of the last release in $previous.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/massif-ci
mkdir -p "$cache"

# The tests of upgrades start earlier releases, which are built from the Git history.
build_release() { # COMMIT
  local release=$1 sources
  if [ ! -x "$cache/$release/massif" ]; then
    sources=$(mktemp -d -p "$cache")
    git archive "$release" | tar -x -C "$sources" &&
      MASSIF_NO_CACHE=1 "$sources/massif" build &&
      mv "$sources/distribution/target/massif" "$cache/$release"
    rm -rf "$sources"
  fi
  [ -x "$cache/$release/massif" ] || { echo "Release $release cannot be built; a shallow clone needs git fetch --unshallow" >&2; return 1; }
}

launcher_of() { # FILE with the commit of a release
  local release
  release=$(<"$1")
  build_release "$release" && echo "$cache/$release/massif"
}

# The build computes while the packages are downloaded.
build_release "$(<.ci/last-release)" >&2 &
release_build=$!

# PostgreSQL 15 is the oracle of comparisons; its Debian package is installed when apt can do it.
if [ ! -x /usr/lib/postgresql/15/bin/postgres ] && command -v apt-get >/dev/null && [ "$(id -u)" = 0 ]; then
  (apt-get update && apt-get install -y postgresql-15) >/dev/null 2>&1 ||
    echo "SKIPPED: comparisons with PostgreSQL 15 (package postgresql-15 cannot be installed)"
fi

# Slow links between the nodes of the chaos run, where the kernel has no netem; that run tells when it goes without.
if ! command -v wirefilter >/dev/null && command -v apt-get >/dev/null && [ "$(id -u)" = 0 ]; then
  (apt-get update && apt-get install -y iproute2 vde-switch vde-wirefilter) >/dev/null 2>&1
fi

# Prometheus checks the metrics, alert rules and dashboard; Chromium shows the console; HAProxy runs the file in deploy.
# The tests start their own servers. Without the recommended packages no exporter comes along.
if ! { command -v promtool && command -v chromium && command -v chromedriver && command -v haproxy; } >/dev/null &&
  command -v apt-get >/dev/null && [ "$(id -u)" = 0 ]; then
  # The packages would start servers of their own; Debian's installers ask this file first.
  policy=/usr/sbin/policy-rc.d
  if [ ! -e $policy ]; then
    printf '#!/bin/sh\nexit 101\n' >$policy && chmod 755 $policy
  else
    policy=
  fi
  had_prometheus=$(command -v prometheus)
  had_haproxy=$(command -v haproxy)
  (apt-get update && apt-get install -y --no-install-recommends prometheus chromium chromium-driver haproxy) >/dev/null 2>&1 ||
    echo "SKIPPED: tests with Prometheus, Chromium and HAProxy (their packages cannot be installed)"
  [ -n "$had_prometheus" ] || systemctl disable prometheus >/dev/null 2>&1
  [ -n "$had_haproxy" ] || systemctl disable haproxy >/dev/null 2>&1
  [ -z "$policy" ] || rm -f "$policy"
fi

# SeaweedFS is the S3 server of the tests of backups. They start it on loopback, and say so when they go without.
if [ -z "${MASSIF_WEED:-}" ] && ! command -v weed >/dev/null && command -v micromamba >/dev/null; then
  if [ -x "$cache/s3/bin/weed" ] ||
    micromamba create -y -q -p "$cache/s3" --override-channels -c conda-forge seaweedfs=4.18 >/dev/null 2>&1; then
    export MASSIF_WEED=$cache/s3/bin/weed
  fi
fi

# The other versions of PostgreSQL are sources of the tests of the import, which say so when they go without.
if [ -z "${MASSIF_POSTGRES:-}" ] && command -v micromamba >/dev/null; then
  postgres_versions=(14.23 16.14 17.10 18.6)
  # The tests of vectors compare with this extension, which only version 18 gets.
  pgvector_version=0.8.1
  postgres_cache=$cache
  # Root's tests run the servers as the user postgres, who may not enter root's home.
  if [ "$(id -u)" = 0 ] && ! runuser -u postgres -- test -x "$cache" 2>/dev/null; then
    postgres_cache=/var/cache/massif-ci
  fi
  MASSIF_POSTGRES=$postgres_cache/postgresql$(printf -- '-%s' "${postgres_versions[@]}")-pgvector-$pgvector_version
  export MASSIF_POSTGRES
  for postgres_version in "${postgres_versions[@]}"; do
    postgres_prefix=$MASSIF_POSTGRES/${postgres_version%%.*}
    postgres_packages=("postgresql=$postgres_version")
    [[ $postgres_version != 18.* ]] || postgres_packages+=("pgvector=$pgvector_version")
    [ -x "$postgres_prefix/bin/initdb" ] ||
      (umask 022 && micromamba create -y -q -p "$postgres_prefix" --override-channels -c conda-forge \
        "${postgres_packages[@]}" >/dev/null 2>&1) ||
      echo "SKIPPED: imports from PostgreSQL $postgres_version (its package cannot be installed)"
  done
fi

# The linters have fixed versions, so that a new rule fails no old commit. .ci/lint says when it goes without them.
linters=$cache/shellcheck-0.11.0-biome-2.4.10-actionlint-1.7.12
if [ ! -x "$linters/bin/biome" ] && command -v micromamba >/dev/null; then
  micromamba create -y -q -p "$linters" --override-channels -c conda-forge \
    shellcheck=0.11.0 biome=2.4.10 actionlint=1.7.12 >/dev/null 2>&1
fi
export PATH=$linters/bin:$PATH

wait "$release_build" || exit 1
previous=$(launcher_of .ci/last-release)
