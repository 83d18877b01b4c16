# shellcheck shell=bash
# The steps, failures and clean-up of docker.sh and kubernetes.sh, whose nodes Compose and the manifests start.
# MASSIF_KEEP_LOGS=1 keeps the logs of a run that passed.
# Sets root and work (a scratch directory). The processes in pid[] end with the script.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../.." && pwd)
work=$(mktemp -d "${TMPDIR:-/tmp}/massif-processes.XXXXXX")
declare -a pid
step_name=start
step_started=$SECONDS
# A failure is told here, wherever the output of the command that meets it is sent.
exec 9>&2

cleanup() {
  local status=$?
  trap - EXIT
  set +e
  for process in "${pid[@]}"; do
    [ -z "$process" ] || { kill -9 "$process"; wait "$process"; } 2>/dev/null
  done
  if [ "$status" -ne 0 ]; then
    exec >&9
    for log in "$work"/node*.log; do
      [ -f "$log" ] && { echo "--- $(basename "$log"), its end:"; tail -15 "$log"; }
    done
    echo "FAILED in step '$step_name'; the logs are in $work"
  elif [ -n "${MASSIF_KEEP_LOGS:-}" ]; then
    echo "the logs are in $work"
  else
    rm -rf "$work"
  fi
  exit "$status"
}
trap cleanup EXIT
trap 'exit 130' INT TERM

fail() {
  echo "FAILED: $*" >&9
  exit 1
}

step() { # NAME
  step_name=$1
  step_started=$SECONDS
}

passed() { # FIGURES
  echo "ok: $step_name: $* ($((SECONDS - step_started)) s)"
}
