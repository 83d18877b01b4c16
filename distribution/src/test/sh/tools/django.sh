#!/usr/bin/env bash
# Runs the apps of Django's own test suite that exercise the database on MassifDB, and each test that
# fails there on PostgreSQL. Fails unless those that pass only on PostgreSQL are exactly the ones in
# django-differences.txt.
#
#   django.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [TEST...]
#
# A TEST is an app, a class or a method. Both servers must trust the superuser PGUSER (default
# massif). WORK is a folder that keeps the logs.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
suite=django
. "$here/suite.sh"
[ $# -gt 0 ] || set -- aggregation annotations backends bulk_create constraints db_functions expressions \
  expressions_case expressions_window indexes inspectdb introspection lookup migrations model_fields postgres_tests \
  queries schema select_for_update transactions update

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
USE_TZ = False
PYTHON

# A class that cannot be set up is printed in place of its tests.
failures() { # NAME PORT TEST...
  local log=$work/$1.log
  PGHOST=$host PGPORT=$2 PYTHONPATH=$work:$installed/source "$installed/bin/python" \
    "$installed/source/tests/runtests.py" --settings server_settings --parallel 1 --noinput "${@:3}" >"$log" 2>&1 || true
  grep -oP '^Ran \K[1-9][0-9]*(?= tests? )' "$log" >"$work/$1.count" || { tail -30 "$log" >&2; return 1; }
  sed -nE 's/^(FAIL|ERROR|UNEXPECTED SUCCESS): \w+ \(([^)]*)\).*/\2/p' "$log" | sort -u
}

listed() { # TEST...
  awk -v tests="$*" 'BEGIN { split(tests, test) } { for (i in test) if (index($1 ".", test[i] ".") == 1) print }'
}

compare "$@"
