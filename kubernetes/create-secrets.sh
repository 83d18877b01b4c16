#!/usr/bin/env bash
# Makes the certificates and the superuser's password, and stores them in kubectl's current cluster.
#
#   create-secrets.sh DIR [NAMESPACE]
#
# DIR keeps the authority, whose key goes into no Secret. Run again, the script renews the
# certificates of the nodes and the administrator, and keeps the authority and the password.
# MASSIF names the launcher, if it is not that of this checkout.
set -euo pipefail
if [ $# -lt 1 ] || [ $# -gt 2 ] || [[ $1 == -* ]]; then
  sed -n '2,8s/^# \{0,1\}//p' "$0" >&2
  exit 2
fi
certs=$1
namespace=${2:-massif}
massif=${MASSIF:-$(dirname "${BASH_SOURCE[0]}")/../massif}

# Empty if there is no such Secret.
stored() { # SECRET KEY
  kubectl -n "$namespace" get secret "$1" --ignore-not-found -o "go-template={{index .data \"$2\"}}" |
    base64 --decode
}

# On the server's side, since the client would copy the keys into an annotation.
store() { # SECRET FILE...
  local name=$1
  shift
  kubectl -n "$namespace" create secret generic "$name" "${@/#/--from-file=}" --dry-run=client -o yaml |
    kubectl -n "$namespace" apply --server-side -f -
}

kubectl get namespace "$namespace" >/dev/null

# A pod that restarted with another authority could not talk to the others.
authority=$(stored massif-node-certs ca.crt)
if [ -n "$authority" ] && [ "$authority" != "$(cat "$certs/ca.crt" 2>/dev/null)" ]; then
  echo "$certs does not hold the authority of the Secret massif-node-certs; nothing was changed" >&2
  exit 1
fi

[ -f "$certs/ca.crt" ] || "$massif" cert create-ca --certs "$certs"
# The wildcard covers every pod, also later ones. The client service and port-forward need the rest.
"$massif" cert create-node --certs "$certs" --overwrite \
  "*.massif-nodes.$namespace.svc.cluster.local" \
  "massif.$namespace.svc.cluster.local" "massif.$namespace.svc" "massif.$namespace" massif \
  localhost 127.0.0.1
"$massif" cert create-client --certs "$certs" --overwrite

store massif-node-certs "$certs"/{ca.crt,node.crt,node.key}
store massif-admin-certs "$certs"/{ca.crt,client.massif.crt,client.massif.key}

password=$(stored massif-superuser password)
if [ -z "$password" ]; then
  od -An -N16 -tx1 /dev/urandom | tr -d ' \n' |
    kubectl -n "$namespace" create secret generic massif-superuser --from-file=password=/dev/stdin
fi
