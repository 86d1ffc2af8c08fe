#!/bin/sh
# Usage: restart.sh [NAMESPACE [STATEFULSET]]
# Replaces the pods one at a time, so that they get the current image and settings. It uses evictions, which the disruption budget
# refuses if they would lose the majority. The script then waits and retries.
set -eu

namespace=${1:-default}
name_label=app.kubernetes.io/name=${2:-quorate}
pause=${PAUSE_SECONDS:-5}
pods() {
  kubectl --namespace "$namespace" get pods --selector "$name_label" --output \
    'jsonpath={range .items[*]}{.status.conditions[?(@.type=="Ready")].status}:{.metadata.name}:{.metadata.uid}{"\n"}{end}'
}

before=$(pods)
[ -n "$before" ] || { echo "E_ARGUMENT: the namespace $namespace has no members. Pass the namespace of the cluster." >&2 && exit 64; }
# Pods that are not ready come first: the update may be what repairs them.
for pod in $(echo "$before" | LC_ALL=C sort); do
  uid=${pod##*:}
  name=${pod#*:}
  name=${name%:*}
  until printf '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"%s"}}' "$name" |
    kubectl create --raw "/api/v1/namespaces/$namespace/pods/$name/eviction" --filename - >/dev/null; do
    sleep "$pause"
  done
  echo "waiting until $name is ready again"
  until pods | grep "^True:$name:" | grep -qv ":$uid\$"; do sleep "$pause"; done
done
