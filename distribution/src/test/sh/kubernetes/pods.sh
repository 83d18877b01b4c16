# shellcheck shell=bash
# Stands in for the kubelet and the cluster's DNS: runs the pods of the applied objects as processes on loopback.
# A pod is a folder with its volumes. Its JVM resolves names by a hosts file of this test.

declare -A address as_user
declare -a runs
addresses_used=0

# Each port of the containers gets one of this machine, and all pods share it on addresses of their own.
prepare_pods() { # SQL-PORT RPC-PORT HTTP-PORT
  declare -gA local_port=([sql]=$1 [rpc]=$2 [http]=$3)
  ports=$(object StatefulSet massif .spec.template.spec.containers[0].ports |
    jq -c --argjson by_name "{\"sql\": $1, \"rpc\": $2, \"http\": $3}" \
      'map({key: (.containerPort | tostring), value: $by_name[.name]}) | from_entries')
  domain=$(object StatefulSet massif '"\(.spec.serviceName).\(.metadata.namespace).svc.cluster.local"')
  mkdir "$work/bin" "$work/pods"
  ln -s "$(readlink -f "$massif")" "$work/bin/massif"
  chmod 711 "$work"
  # Only root can become the pods' user, and that user must be able to read the build.
  switches_user=
  if [ "$EUID" = 0 ] && (cd / && setpriv --reuid 10001 --regid 10001 --clear-groups \
    "$work/bin/massif" cert --help) >/dev/null 2>&1; then
    switches_user=yes
  fi
}

publish_names() {
  local pod
  {
    echo "127.0.0.1 localhost $HOSTNAME"
    for pod in "${!address[@]}"; do echo "${address[$pod]} $pod.$domain"; done
    # The client service leads to one pod here.
    [ -z "${address[massif-0]:-}" ] || echo "${address[massif-0]} massif.massif.svc.cluster.local"
  } >"$work/hosts.new"
  mv "$work/hosts.new" "$work/hosts"
}

spec() { # POD JQ-FILTER
  jq -r ".spec | $2" "$work/pods/$1/pod.json"
}

# As the kubelet does for fsGroup: a volume belongs to root and the group. Only a claim outlives its pod.
# shellcheck disable=SC2016  # the variables are those of jq
mount_volumes() { # POD
  local group path kind secret mode key
  group=$(spec "$1" .securityContext.fsGroup)
  while read -r path kind secret mode; do
    path=$work/pods/$1$path
    [ "$kind" = persistentVolumeClaim ] || rm -rf "$path"
    [ ! -d "$path" ] || continue
    mkdir -p "$path"
    [ -z "$switches_user" ] || chgrp "$group" "$path"
    if [ "$kind" = secret ]; then
      chmod 2750 "$path"
      for key in $(object Secret "$secret" '.data | keys[]'); do
        object Secret "$secret" ".data[\"$key\"]" | base64 --decode >"$path/$key"
        chmod "$(printf %o "$mode")" "$path/$key"
      done
    else
      chmod 2770 "$path"
    fi
  done < <(spec "$1" '.volumes as $volumes | .containers[0].volumeMounts[] | . as $mount
    | $volumes[] | select(.name == $mount.name)
    | "\($mount.mountPath) \(keys - ["name"] | first) \(.secret.secretName) \(.secret.defaultMode)"')
}

create_pod() { # KIND NAME POD
  local dir=$work/pods/$3
  mkdir -p "$dir"
  pod_of "$1" "$2" "$3" >"$dir/pod.json"
  mount_volumes "$3"
  as_user[$3]=
  [ -z "$switches_user" ] || as_user[$3]=$(spec "$3" '.securityContext
    | "setpriv --reuid \(.runAsUser) --regid \(.runAsGroup) --groups \(.fsGroup) --no-new-privs"')
  # The optimising compiler would only slow these short runs down.
  jq -r -f "$here/kubernetes/local-process.jq" --slurpfile objects "$work/api/objects.json" --argjson ports "$ports" \
    --arg dir "$dir" --arg address "${address[$3]:-}" \
    --arg java "-Djdk.net.hosts.file=$work/hosts -Djava.io.tmpdir=$dir/tmp -XX:TieredStopAtLevel=1" \
    "$dir/pod.json" >"$dir/process"
}

# Replaces the calling shell by the pod's own command, or by another in its environment.
enter() { # POD [COMMAND...]
  local pod=$1 words
  shift
  mapfile -t words <"$work/pods/$pod/process"
  [ $# = 0 ] || mapfile -t words < <(grep '^[A-Z_]*=' "$work/pods/$pod/process")
  cd "$work/pods/$pod$(spec "$pod" '.containers[0].workingDir')"
  # shellcheck disable=SC2086  # a list of words
  exec ${as_user[$pod]} env -i PATH="$work/bin:$PATH" JAVA_HOME="${MASSIF_JAVA_HOME:-${JAVA_HOME:-}}" \
    PGPORT="${local_port[sql]}" "${words[@]}" "$@"
}

# As kubectl exec.
in_pod() { # POD COMMAND...
  (enter "$@")
}

# Like a real pod, it gets a new address each time.
start_pod() { # ORDINAL
  addresses_used=$((addresses_used + 1))
  address[massif-$1]=127.0.24.$addresses_used
  publish_names
  create_pod StatefulSet massif "massif-$1"
  runs[$1]=$((${runs[$1]:-0} + 1))
  enter "massif-$1" >"$work/node$1.${runs[$1]}.log" 2>&1 &
  pid[$1]=$!
}

delete_pod() { # ORDINAL
  local status=0 started=$SECONDS
  kill -TERM "${pid[$1]}"
  wait "${pid[$1]}" || status=$?
  pid[$1]=
  [ "$status" = 0 ] || [ "$status" = 143 ] || fail "massif-$1 ended with $status after SIGTERM"
  [ $((SECONDS - started)) -le 20 ] || fail "massif-$1 took $((SECONDS - started)) s to stop"
  unset "address[massif-$1]"
  publish_names
}

kill_pod() { # ORDINAL: as a crash
  kill -9 "${pid[$1]}"
  wait "${pid[$1]}" 2>/dev/null || true
  pid[$1]=
}

delete_claim() { # ORDINAL
  rm -rf "$work/pods/massif-$1/data"
}

start_job() {
  create_pod Job massif-init massif-init
  enter massif-init >"$work/node-init.log" 2>&1 &
  pid[102]=$!
}

await_job() { # WHAT-IT-SAYS
  await "the job ends" has_ended "${pid[102]}"
  wait "${pid[102]}" || fail "the job ended with $?"
  pid[102]=
  grep -q "$1" "$work/node-init.log" || fail "the job did not say '$1'"
}

has_ended() { # PID
  ! kill -0 "$1" 2>/dev/null
}

probe_answers() { # ORDINAL startup|liveness|readiness STATUS
  local port path
  ! has_ended "${pid[$1]}" || fail "massif-$1 has ended"
  read -r port path < <(spec "massif-$1" ".containers[0].$2Probe.httpGet | \"\(.port) \(.path)\"")
  [ "$(curl -s --noproxy '*' -m 3 -o /dev/null -w '%{http_code}' \
    "http://${address[massif-$1]}:${local_port[$port]}$path")" = "$3" ]
}

await_ready() { # ORDINAL...
  local ordinal
  for ordinal; do await "massif-$ordinal is ready" probe_answers "$ordinal" readiness 200; done
}

metric() { # ORDINAL NAME
  curl -sf --noproxy '*' -m 5 "http://${address[massif-$1]}:${local_port[http]}/metrics" |
    awk -v name="$2" '$1 == name { print int($2) }'
}
