#!/usr/bin/env bash
# Runs the apps of Django's own test suite that create and inspect schemas on MassifDB, and each
# test that fails there on PostgreSQL 15. Fails unless those that pass only on PostgreSQL are
# exactly the ones in django-differences.txt.
#
#   django.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [LABEL...]
#
# A label is an app, a class or a test. Both servers must trust the superuser PGUSER (default
# massif). WORK is a folder that keeps the tests and the logs between runs. Missing packages and the
# tests, which are in Django's source package, come from Debian.
set -euo pipefail
usage='usage: django.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [LABEL...]'
host=${1:?$usage} massifdb=${2:?$usage} postgresql=${3:?$usage}
shift 3
[ $# -gt 0 ] || set -- backends constraints indexes inspectdb introspection migrations postgres_tests schema
here=$(cd "$(dirname "$0")" && pwd)
. "$here/debian.sh"

# Prints the labels of the tests that fail, or of their class if it cannot be set up.
failures() { # NAME PORT LABEL...
  local log=$work/$1.log port=$2
  shift 2
  cat >"$work/server_settings.py" <<'PYTHON'
import os

def database(name):
    return {
        "ENGINE": "django.db.backends.postgresql",
        "HOST": os.environ["PGHOST"],
        "PORT": os.environ["PGPORT"],
        "USER": os.environ["PGUSER"],
        "NAME": "postgres",
        "TEST": {"NAME": name},
    }

DATABASES = {"default": database("test_django"), "other": database("test_django_other")}
SECRET_KEY = "only for tests"
PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
DEFAULT_AUTO_FIELD = "django.db.models.AutoField"
PYTHON
  PGHOST=$host PGPORT=$port PYTHONPATH=$work /usr/bin/python3 "$work/tests/runtests.py" \
    --settings server_settings --parallel 1 --noinput "$@" >"$log" 2>&1 || true
  grep -E '^Ran [1-9][0-9]* tests? ' "$log" >&2 || { tail -30 "$log" >&2; return 1; }
  sed -nE 's/^(FAIL|ERROR): (setUp|tearDown)Class \(([^)]*)\).*/\3/p; t
    s/^(FAIL|ERROR): (\w+) \(([^)]*)\).*/\3.\2/p' "$log" | sed -E 's/\.(test\w+)\.\1$/.\1/' | sort -u
}

# The listed differences among the tests that the labels name.
expected() { # LABEL...
  local label
  for label; do
    awk -v label="$label." '!/^#/ && index($1 ".", label) == 1 { print $1 }' "$here/django-differences.txt"
  done | sort -u
}

install_packages python3-django python3-psycopg2
[ -d "$work/tests" ] || unpack_tests python-django tests
failures massifdb "$massifdb" "$@" >"$work/massifdb.failed"
mapfile -t failed <"$work/massifdb.failed"
: >"$work/postgresql.failed"
[ ${#failed[@]} = 0 ] || failures postgresql "$postgresql" "${failed[@]}" >"$work/postgresql.failed"
comm -23 "$work/massifdb.failed" "$work/postgresql.failed" >"$work/different"
expected "$@" | diff - "$work/different" || {
  echo "Django: other differences than the listed ones (< listed, > found); see $work/massifdb.log" >&2
  exit 1
}
echo "Django: $(wc -l <"$work/different") listed differences, and no others"
