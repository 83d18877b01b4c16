# shellcheck shell=bash
# etcd and kube-apiserver on loopback, without controllers, a scheduler or a kubelet.

# Every kubectl below, also that of create-secrets.sh, knows this server and no other.
export KUBECONFIG=$work/api/kubeconfig KUBECACHEDIR=$work/api/cache KUBERC=off

start_api_server() { # PORT ETCD-PORT ETCD-PEER-PORT
  local dir=$work/api store=http://127.0.0.1:$2 peer=http://127.0.0.1:$3 token
  mkdir -m 700 "$dir"
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" >"$dir/tokens.csv"
  openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=api-server -addext subjectAltName=IP:127.0.0.1 \
    -keyout "$dir/key.pem" -out "$dir/certificate.pem" 2>/dev/null
  cat >"$KUBECONFIG" <<TEXT
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://127.0.0.1:$1", certificate-authority: "$dir/certificate.pem"}}]
users: [{name: test, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: test, namespace: massif}}]
current-context: test
TEXT
  etcd --name test --data-dir "$dir/etcd" --listen-client-urls "$store" --advertise-client-urls "$store" \
    --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" --initial-cluster "test=$peer" \
    >"$dir/etcd.log" 2>&1 &
  pid[100]=$!
  # No endpoint may be on loopback, so the server must not publish its own.
  kube-apiserver --etcd-servers "$store" --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --secure-port "$1" \
    --endpoint-reconciler-type none --service-cluster-ip-range 10.0.0.0/24 --cert-dir "$dir" \
    --tls-cert-file "$dir/certificate.pem" --tls-private-key-file "$dir/key.pem" \
    --token-auth-file "$dir/tokens.csv" --authorization-mode RBAC --service-account-issuer "https://127.0.0.1:$1" \
    --service-account-key-file "$dir/key.pem" --service-account-signing-key-file "$dir/key.pem" \
    >"$dir/kube-apiserver.log" 2>&1 &
  pid[101]=$!
  await "the API server is ready" api_server_is_ready "$1" "$token"
}

api_server_is_ready() { # PORT TOKEN
  kill -0 "${pid[100]}" 2>/dev/null || fail "etcd ended: $(tail -5 "$work/api/etcd.log")"
  kill -0 "${pid[101]}" 2>/dev/null || fail "kube-apiserver ended: $(tail -5 "$work/api/kube-apiserver.log")"
  curl -sf --noproxy '*' -m 5 -o /dev/null --cacert "$work/api/certificate.pem" -H "Authorization: Bearer $2" \
    "https://127.0.0.1:$1/readyz"
}

apply() { # OPTIONS
  kubectl apply --validate=strict "$@"
}

# Reads the objects back as the server has stored them.
read_objects() {
  kubectl get statefulsets,jobs,services,poddisruptionbudgets,secrets -o json >"$work/api/objects.json"
}

object() { # KIND NAME [JQ-FILTER]
  jq -r --arg kind "$1" --arg name "$2" \
    ".items[] | select(.kind == \$kind and .metadata.name == \$name) | ${3:-.}" "$work/api/objects.json"
}

# The pod that the controller of a StatefulSet or a Job would create.
pod_of() { # KIND NAME POD-NAME
  object "$1" "$2" | jq --arg pod "$3" '{
    apiVersion: "v1",
    kind: "Pod",
    metadata: {name: $pod, namespace: .metadata.namespace, labels: .spec.template.metadata.labels},
    spec: (.spec.template.spec
      + (if .spec.serviceName then {hostname: $pod, subdomain: .spec.serviceName} else {} end)
      + {volumes: (.spec.template.spec.volumes + [.spec.volumeClaimTemplates[]?.metadata.name
          | {name: ., persistentVolumeClaim: {claimName: "\(.)-\($pod)"}}])})
  }'
}
