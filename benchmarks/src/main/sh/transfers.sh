# shellcheck shell=bash
# 'massif workload bank' for the scripts beside this one, which source it.
# shellcheck source=servers.sh
. "$(dirname "${BASH_SOURCE[0]}")/servers.sh"

# Prints transfers per second; fails when the workload's own check does.
bank() { # URL SECONDS ACCOUNTS CONNECTIONS
  "$massif" workload bank --url "$1" --init --seconds "$2" --accounts "$3" --connections "$4" >"$work/bank.log" 2>&1
  sed -n 's|^bank: .* \([0-9.]*\) \{0,1\}/s.*|\1|p' "$work/bank.log" | grep .
}

# Each node is the gateway of some run, so each has to have compiled that, and waiting for locks too.
warm_up_gateways() { # SECONDS
  for host in ${hosts//,/ }; do
    bank "jdbc:massif://$host/massif?massif.discover=false" $(($1 / 6)) 10 32 >/dev/null
    bank "jdbc:massif://$host/massif?massif.discover=false" $(($1 / 6)) 10000 8 >/dev/null
  done
}
