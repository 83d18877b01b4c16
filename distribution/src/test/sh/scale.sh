#!/usr/bin/env bash
# Large tables and heavy load on three real processes.
#
#   scale.sh [--full] [STEP...]
#
# Steps: init rollback queue busy planning wide mixed gateway snapshot health. Without names all of these run, at small sizes.
# --full takes the sizes of real use and adds the step endurance, which ENDURANCE_SECONDS shortens (600).
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
all=(init rollback queue busy planning wide mixed gateway snapshot health)
full=
if [ "${1:-}" = --full ]; then
  full=1
  shift
  all+=(endurance)
  export MASSIF_JAVA_OPTS=${MASSIF_JAVA_OPTS:--Xmx1g}
fi
for name in "$@"; do
  [[ " ${all[*]} endurance " == *" $name "* ]] || { sed -n '2,7s/^# \{0,1\}//p' "$0" >&2; exit 2; }
done
[ $# -gt 0 ] || set -- "${all[@]}"
if ! { command -v psql && command -v pgbench; } >/dev/null; then
  echo "SKIPPED: scale.sh needs psql and pgbench"
  exit 0
fi
. "$here/cluster.sh"
. "$here/scale/clients.sh"
. "$here/scale/data.sh"
. "$here/scale/load.sh"
. "$here/scale/faults.sh"
. "$here/scale/endurance.sh"

new_cluster
for name in "$@"; do
  step "$name"
  "step_$name"
done
echo "scale: all steps passed in $SECONDS s"
