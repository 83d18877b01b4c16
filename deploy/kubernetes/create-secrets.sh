#!/usr/bin/env bash
# Makes the certificates and the superuser's password, and stores them in kubectl's current cluster.
#
#   create-secrets.sh [--keep] DIR [NAMESPACE]
#
# DIR keeps the authority, whose key goes into no Secret. Run again, the script renews the
# certificates of the nodes and the administrator, and keeps the authority and the password.
# With --keep it renews nothing, and stores the files as they are, as after `massif cert revoke`.
# MASSIF names the launcher, if it is not that of this checkout or archive.
set -euo pipefail
renew=true
if [ "${1:-}" = --keep ]; then
  renew=false
  shift
fi
if [ $# -lt 1 ] || [ $# -gt 2 ] || [[ $1 == -* ]]; then
  sed -n '2,9s/^# \{0,1\}//p' "$0" >&2
  exit 2
fi
certs=$1
namespace=${2:-massif}
# The archive has this folder at its top, as well as below deploy.
top=$(dirname "${BASH_SOURCE[0]}")/..
[ -f "$top/massif" ] || top=$top/..
massif=${MASSIF:-$top/massif}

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

# Prints each certificate of its input on a line of its own.
blocks() {
  awk '/BEGIN CERTIFICATE/ { block = "" } { block = block $0 } /END CERTIFICATE/ { print block }'
}

kubectl get namespace "$namespace" >/dev/null

# A pod with a certificate of an authority that the others do not trust could not talk to them.
trusted=$(stored massif-node-certs ca.crt | blocks)
own=
[ ! -f "$certs/ca.crt" ] || own=$(blocks <"$certs/ca.crt")
if [ -n "$trusted" ] && ! grep -qxF -e "$trusted" <<<"$own"; then
  echo "$certs does not hold the authority of the Secret massif-node-certs; nothing was changed" >&2
  exit 1
fi
if [ -n "$trusted" ] && $renew && grep -qvxF -e "$trusted" <<<"$own"; then
  echo "the pods do not trust the new authority yet: run with --keep first; nothing was changed" >&2
  exit 1
fi

if $renew; then
  [ -f "$certs/ca.crt" ] || "$massif" cert create-ca --certs "$certs"
  # The wildcard covers every pod, also later ones. The client service and port-forward need the rest.
  "$massif" cert create-node --certs "$certs" --overwrite \
    "*.massif-nodes.$namespace.svc.cluster.local" \
    "massif.$namespace.svc.cluster.local" "massif.$namespace.svc" "massif.$namespace" massif \
    localhost 127.0.0.1
  "$massif" cert create-client --certs "$certs" --overwrite
else
  # All pods share one certificate, so a revoked one would stop them all.
  "$massif" cert list --certs "$certs" || {
    echo "a file in $certs cannot be used; nothing was changed" >&2
    exit 1
  }
fi

trust=("$certs/ca.crt")
[ ! -f "$certs/ca.crl" ] || trust+=("$certs/ca.crl")
store massif-node-certs "${trust[@]}" "$certs"/{node.crt,node.key}
store massif-admin-certs "${trust[@]}" "$certs"/{client.massif.crt,client.massif.key}

password=$(stored massif-superuser password)
if [ -z "$password" ]; then
  od -An -N16 -tx1 /dev/urandom | tr -d ' \n' |
    kubectl -n "$namespace" create secret generic massif-superuser --from-file=password=/dev/stdin
fi
