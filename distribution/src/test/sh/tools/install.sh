#!/usr/bin/env bash
# Installs an application or a test suite into the cache of .ci/install.sh, unless it is there, and prints its folder.
#
#   install.sh gitea|keycloak|airflow|prefect|parse|django|sqlalchemy
#
# It needs micromamba, Maven, npm and, for Django, Debian's apt.
set -euo pipefail
cache=${XDG_CACHE_HOME:-$HOME/.cache}/massif-ci
# Root's tests run Gitea as another user, who may not enter root's home.
[ "$(id -u)" != 0 ] || cache=/var/cache/massif-ci
umask 022

from_conda_forge() { # PACKAGE...
  micromamba create -y -q -p "$folder" --override-channels -c conda-forge "$@"
}

keycloak() {
  mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    -Dartifact="org.keycloak:keycloak-quarkus-dist:$version:tar.gz" -DoutputDirectory="$folder"
  tar -xf "$folder"/*.tar.gz -C "$folder" --strip-components=1
  rm "$folder"/*.tar.gz
  # It would look for a directory service on the machine's D-Bus.
  DBUS_SYSTEM_BUS_ADDRESS=unix:path=$folder/no-bus "$folder/bin/kc.sh" build --db postgres
}

# The source package has Django itself beside its tests. Debian keeps only the latest release of a series.
django() {
  local source=$folder/source
  local apt=(-qq -o "Dir::Etc::SourceList=$source/debian.sources" -o Dir::Etc::SourceParts=-
    -o "Dir::State::Lists=$source/lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
  from_conda_forge python=3.13 psycopg=3.2.3 asgiref sqlparse
  mkdir -p "$source/lists/partial"
  cd "$source"
  sed 's/^Types: deb$/Types: deb-src/; s/^Suites: .*/Suites: trixie-backports/; /^$/q' \
    /etc/apt/sources.list.d/debian.sources >debian.sources
  apt-get "${apt[@]}" update
  apt-get "${apt[@]}" source --download-only --tar-only python-django
  tar -xf "python-django_$version".*.orig.tar.* --strip-components=1
}

case ${1:-} in
  gitea) version=1.25.5 steps=(from_conda_forge "gitea=$version") ;;
  keycloak) version=26.7.3 steps=(keycloak) ;;
  airflow) version=3.1.8 steps=(from_conda_forge python=3.13 "apache-airflow-core=$version" sqlalchemy=2.0 psycopg2 asyncpg) ;;
  prefect) version=3.6.23 steps=(from_conda_forge "prefect=$version" sqlalchemy=2.0 greenlet) ;;
  parse) version=9.10.0 steps=(npm install --no-audit --no-fund --ignore-scripts --prefix "$cache/parse-$version" "parse-server@$version") ;;
  django) version=5.2 steps=(django) ;;
  sqlalchemy) version=2.1.4 steps=(from_conda_forge python=3.13 "sqlalchemy=$version" psycopg=3.2.3 pytest greenlet) ;;
  *) sed -n '2,6s/^# \{0,1\}//p' "$0" >&2; exit 2 ;;
esac

folder=$cache/$1-$version
if [ ! -e "$folder/installed" ]; then
  rm -rf "$folder"
  mkdir -p "$cache"
  cd "$cache"
  "${steps[@]}" >&2
  touch "$folder/installed"
fi
echo "$folder"
