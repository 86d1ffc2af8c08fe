#!/bin/sh
# Usage: entrypoint.sh [kv|lock|health|table] [flags], or entrypoint.sh bench|sim COMMAND [flags]
# Derives the per-member settings, so that all containers can share one configuration. Explicit flags and variables take precedence.
set -euf

service=kv
case ${1-} in
  kv | lock | health | table) service=$1 && shift ;;
  bench | sim) tool=$1 && shift && exec "quorate-$tool" "$@" ;;
  '' | -*) ;;
  *)
    echo "E_ARGUMENT: there is no service \"$1\". Write kv, lock, health or table (or the tool bench or sim), then the flags." >&2
    exit 64
    ;;
esac

# Strips the quotes and spaces that env files leave around a value, as the member itself does.
unquote() { printf '%s\n' "$1" | sed "s/^[[:space:]\"']*//; s/[[:space:]\"']*\$//"; }

name=$(unquote "${QUORATE_NAME-}")
cluster=$(unquote "${QUORATE_INITIAL_CLUSTER-}")
peer_urls=$(unquote "${QUORATE_INITIAL_ADVERTISE_PEER_URLS-}")
certificate=$(unquote "${QUORATE_CERT_FILE-}")
previous=
for word; do
  for pair in "$previous=$word" "$word"; do
    case $pair in
      --name=*) name=${pair#*=} ;;
      --initial-cluster=*) cluster=${pair#*=} ;;
      --initial-advertise-peer-urls=*) peer_urls=${pair#*=} ;;
      --cert-file=*) certificate=${pair#*=} ;;
    esac
  done
  case $word in *=*) previous= ;; *) previous=$word ;; esac
done

case $service in
  kv) client_port=${CLIENT_PORT:-2379} ;;
  lock) client_port=${CLIENT_PORT:-2281} ;;
  health) client_port=${CLIENT_PORT:-8500} ;;
  table) client_port=${CLIENT_PORT:-8000} ;;
esac
listen_host=${LISTEN_HOST:-0.0.0.0}
scheme=http${certificate:+s}
host=${HOSTNAME:-$(uname -n)}

# A single member keeps the default name, because its container's host name may change at each start.
[ -z "$cluster" ] || export QUORATE_NAME="${name:=${host%%.*}}"

if [ -z "$peer_urls" ]; then
  IFS=', '
  for member in $cluster; do
    [ "${member%%=*}" != "$name" ] || peer_urls=${peer_urls:+$peer_urls,}${member#*=}
  done
fi
if [ -n "$peer_urls" ]; then
  address=${peer_urls%%,*}
  address=${address#*://}
  host=${address%:*}
  export QUORATE_INITIAL_ADVERTISE_PEER_URLS="$peer_urls"
  export QUORATE_LISTEN_PEER_URLS="${QUORATE_LISTEN_PEER_URLS:-tcp://$listen_host:${address##*:}}"
fi

if [ "$service" != lock ]; then
  export QUORATE_LISTEN_CLIENT_URLS="${QUORATE_LISTEN_CLIENT_URLS:-$scheme://$listen_host:$client_port}"
  export QUORATE_ADVERTISE_CLIENT_URLS="${QUORATE_ADVERTISE_CLIENT_URLS:-$scheme://$host:$client_port}"
else
  export QUORATE_LISTEN_API_URLS="${QUORATE_LISTEN_API_URLS:-$scheme://$listen_host:$client_port}"
fi

# With exec, SIGTERM reaches the member directly, so it can transfer leadership.
exec "quorate-$service" "$@"
