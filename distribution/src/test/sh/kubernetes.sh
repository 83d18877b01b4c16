#!/usr/bin/env bash
# The folder deploy/kubernetes against a real API server, and its pods as processes on loopback. Linux only.
# conda-forge has the programs in kubernetes-server, kubernetes-client and etcd.
# docs/operations/kubernetes.md says what this shows and what it cannot.
set -euo pipefail
for program in kube-apiserver kubectl etcd jq curl openssl psql; do
  command -v "$program" >/dev/null || { echo "skipped: the Kubernetes test needs $program"; exit 0; }
done
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
umask 022
source "$here/steps.sh"
massif=${MASSIF:-$root/massif} # MASSIF names another distribution's script to test.
source "$here/kubernetes/api-server.sh"
source "$here/kubernetes/pods.sh"

await() { # WHAT COMMAND...
  local deadline=$((SECONDS + 60))
  until "${@:2}"; do
    [ "$SECONDS" -lt "$deadline" ] || fail "waited 60 s until $1"
    sleep 0.5
  done
}

refused() { # MESSAGE COMMAND...
  local said
  ! said=$("${@:2}" 2>&1) || fail "accepted: ${*:2}"
  [[ $said == *"$1"* ]] || fail "${*:2} did not say '$1': $said"
}

expect() { # WANTED FOUND
  [ "$1" = "$2" ] || fail "expected '$1', found '$2'"
}

create_secrets() { # DIR
  MASSIF=$massif "$root/deploy/kubernetes/create-secrets.sh" "$1"
}

# The certificate must name HOST, while the connection goes to the pod.
ask() { # ORDINAL HOST SQL
  PGPASSWORD=$password psql -XAtqw -c "$3" "host=$2 hostaddr=${address[massif-$1]} port=${local_port[sql]} \
    user=massif dbname=massif sslmode=verify-full sslrootcert=$work/certs/ca.crt connect_timeout=20"
}

rows() { # ORDINAL
  ask "$1" "massif-$1.$domain" 'SELECT count(*) FROM kept'
}

# As the runbook does it, in a copy of the folder.
change() { # SED-SCRIPT
  sed -i "$1" "$work/manifests/kustomization.yaml"
  kubectl delete job massif-init --ignore-not-found >/dev/null
  apply -k "$work/manifests" >/dev/null
  read_objects
}

has_replicas() { # ORDINAL AT-LEAST
  local count
  count=$(metric "$1" massif_replicas) && [ "${count:-0}" -ge "$2" ]
}

has_as_many_replicas() { # ORDINAL AS-ORDINAL
  has_replicas "$1" "$(metric "$2" massif_replicas)"
}

status_shows() { # PATTERN
  in_pod massif-1 massif node status >"$work/node-status.log" && grep -Eq "$1" "$work/node-status.log"
}

is_free() { # PORT
  ! (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null
}

free=()
for ((port = ${FIRST_PORT:-$((20000 + RANDOM % 10000))}; ${#free[@]} < 6; port++)); do
  ! is_free "$port" || free+=("$port")
done

step 'API server'
start_api_server "${free[@]:0:3}"
passed "$(kube-apiserver --version)"

step apply
cp -r "$root/deploy/kubernetes" "$work/manifests"
applied=$(apply -k "$work/manifests")
apply -k "$work/manifests" >/dev/null
read_objects
expect 3 "$(object StatefulSet massif .spec.replicas)"
expect Parallel "$(object StatefulSet massif .spec.podManagementPolicy)"
expect $((8#440)) "$(object StatefulSet massif '.spec.template.spec.volumes[].secret.defaultMode // empty')"
expect 'None true' "$(object Service "$(object StatefulSet massif .spec.serviceName)" \
  '"\(.spec.clusterIP) \(.spec.publishNotReadyAddresses)"')"
passed "$(wc -l <<<"$applied") objects, twice, with strict validation"

step 'pod security'
# A controller would create it.
kubectl create serviceaccount default >/dev/null
pod_of StatefulSet massif massif-0 >"$work/node.json"
pod_of Job massif-init massif-init >"$work/job.json"
kubectl create --validate=strict -f "$work/node.json" -f "$work/job.json" >/dev/null
passed 'both pods are admitted'

step selectors
selectors=$(
  object Service massif '.spec.selector | tojson'
  object Service massif-nodes '.spec.selector | tojson'
  object PodDisruptionBudget massif '.spec.selector.matchLabels | tojson'
  spec='.spec.template.spec | .topologySpreadConstraints[], .affinity.podAntiAffinity[][]'
  object StatefulSet massif "$spec | .labelSelector.matchLabels | tojson"
)
expect 5 "$(wc -l <<<"$selectors")"
for selector in $(jq -r 'to_entries | map("\(.key)=\(.value)") | join(",")' <<<"$selectors" | sort -u); do
  expect pod/massif-0 "$(kubectl get pods -l "$selector" -o name)"
done
passed "the services, the budget and the spread select a node's pod and not the job's"

step 'wrong manifests'
jq '.metadata.name = "root" | .spec.securityContext.runAsUser = 0' "$work/node.json" >"$work/wrong.json"
refused 'violates PodSecurity "restricted' kubectl create -f "$work/wrong.json"
sed s/readinessProbe/readynessProbe/ "$root/deploy/kubernetes/statefulset.yaml" >"$work/wrong.yaml"
refused 'unknown field' kubectl create --validate=strict --dry-run=server -f "$work/wrong.yaml"
sed 's/maxUnavailable: 1/maxUnavailable: -1/' "$root/deploy/kubernetes/disruption-budget.yaml" >"$work/wrong.yaml"
refused 'Invalid value' kubectl create --validate=strict --dry-run=server -f "$work/wrong.yaml"
passed 'a pod of root, a misspelled field and a bad value are refused'

step secrets
create_secrets "$work/certs" >/dev/null
refused 'does not hold the authority' create_secrets "$work/other-certs"
read_objects
expect 'ca.crt node.crt node.key' "$(object Secret massif-node-certs '.data | keys | join(" ")')"
expect 'ca.crt client.massif.crt client.massif.key' "$(object Secret massif-admin-certs '.data | keys | join(" ")')"
password=$(object Secret massif-superuser '.data.password | @base64d')
expect 32 "${#password}"
passed "none has the authority's key, and another authority is refused"

step 'before init'
prepare_pods "${free[@]:3:3}"
start_pod 0
start_pod 1
start_job
for i in 0 1; do
  await "massif-$i has started" probe_answers "$i" startup 200
  probe_answers "$i" liveness 200 || fail "massif-$i is not live"
  probe_answers "$i" readiness 503 || fail "massif-$i does not say that it is not ready"
done
await 'the job waits for the third founder' grep -q 'waiting for a node: .*massif-2' "$work/node-init.log"
passed "two pods of user $(stat -c %u "$work/pods/massif-0/data/node") are live and not ready, and the job waits"

step init
start_pod 2
await_job 'is initialised'
! grep -qF "$password" "$work"/node*.log || fail 'a log has the password'
await_ready 0 1 2
! grep -h '^warning:' "$work"/node*.log || fail 'a node warns of its options or its certificate'
passed 'three pods are ready'

step connect
ask 0 massif.massif.svc.cluster.local 'CREATE TABLE kept (id int PRIMARY KEY)'
for host in massif.massif.svc massif.massif massif localhost; do expect 1 "$(ask 1 "$host" 'SELECT 1')"; done
refused 'does not match host name' ask 1 other.example.com 'SELECT 1'
password=wrong refused 'password authentication failed' ask 1 massif 'SELECT 1'
expect "massif-0.$domain massif-1.$domain massif-2.$domain" "$(in_pod massif-1 env MASSIF_PASSWORD="$password" \
  massif sql -h massif.massif.svc.cluster.local --certs "$work/pods/massif-1/etc/massif/certs" -At \
  -c "SELECT split_part(sql_address, ':', 1) FROM massif_internal.massif_nodes ORDER BY 1" | xargs)"
passed 'psql and the shell verify the certificate and log in'

step 'rolling restart'
certificate=$(object Secret massif-node-certs '.data["node.crt"]')
create_secrets "$work/certs" >/dev/null
change 's/newTag: .*/newTag: next/'
[ "$certificate" != "$(object Secret massif-node-certs '.data["node.crt"]')" ] || fail 'no new certificate'
expect "$password" "$(object Secret massif-superuser '.data.password | @base64d')"
for i in 2 1 0; do
  delete_pod "$i"
  start_pod "$i"
  await_ready "$i"
  ask "$i" massif "INSERT INTO kept VALUES ($i)"
done
expect 3 "$(rows 2)"
passed 'each pod is back at a new address, with a renewed certificate'

step 'lost volume'
delete_pod 0
delete_claim 0
start_pod 0
await_ready 0
start_job
await_job 'was initialised before; nothing changed'
await 'the new node has all replicas' has_as_many_replicas 0 1
await 'node 1 is retired and holds nothing' status_shows '^1 +retired +0 '
expect 3 "$(rows 0)"
passed 'massif-0 is a new node with all replicas, and the job changes nothing'

step 'scale up'
change 's/count: 3/count: 4/'
expect 4 "$(object StatefulSet massif .spec.replicas)"
start_pod 3
await_ready 3
await 'a replica moves to massif-3' has_replicas 3 1
expect 3 "$(rows 3)"
passed 'massif-3 has joined with the same command line and certificate'

step 'scale down'
status_shows massif-3 || fail 'node status lacks massif-3'
number=$(awk '/massif-3/ { print $1 }' "$work/node-status.log")
# The command refuses while a replica is on its way to the node.
await 'massif-3 is decommissioned' in_pod massif-0 massif node decommission "$number" --timeout 1m \
  >"$work/node-decommission.log" 2>&1
change 's/count: 4/count: 3/'
delete_pod 3
delete_claim 3
expect 3 "$(rows 0)"
passed "node $number is decommissioned"

step 'no quorum'
kill_pod 1
kill_pod 2
await 'massif-0 is not ready' probe_answers 0 readiness 503
probe_answers 0 liveness 200 || fail 'massif-0 is not live'
passed 'the last pod is live and not ready'
