# shellcheck shell=bash
# Sourced by the scripts that run another project's tests. Such a script defines two functions:
#
#   failures NAME PORT TEST...   runs these tests on one server, and prints those that fail, sorted
#   listed TEST...               filters the list of differences on its input to those among these tests
#
# It gets the variables here, work, host, and installed, which is the folder of install.sh.
usage="usage: $suite.sh HOST MASSIFDB_PORT POSTGRESQL_PORT [TEST...]"
host=${1:?$usage} massifdb=${2:?$usage} postgresql=${3:?$usage}
shift 3
export LC_ALL=C.UTF-8 PGUSER=${PGUSER:-massif} PYTHONDONTWRITEBYTECODE=1
work=${WORK:-$(mktemp -d)}
mkdir -p "$work"
work=$(cd "$work" && pwd)
installed=$(bash "$here/install.sh" "$suite")

# Fails unless the tests that fail on MassifDB and pass on PostgreSQL are exactly the listed ones.
compare() { # TEST...
  local failed
  failures massifdb "$massifdb" "$@" >"$work/massifdb.failed"
  mapfile -t failed <"$work/massifdb.failed"
  : >"$work/postgresql.failed"
  [ ${#failed[@]} = 0 ] || failures postgresql "$postgresql" "${failed[@]}" >"$work/postgresql.failed"
  comm -23 "$work/massifdb.failed" "$work/postgresql.failed" >"$work/different"
  echo "$(<"$work/massifdb.count") tests ran; $(wc -l <"$work/different") fail only on MassifDB," \
    "$(wc -l <"$work/postgresql.failed") also on PostgreSQL"
  sed '/^#/d; /^$/d' "$here/$suite-differences.txt" | listed "$@" | sort -u | diff - "$work/different" >&2 || {
    echo "Other differences than the listed ones (< listed, > found); see $work/massifdb.log" >&2
    return 1
  }
}
