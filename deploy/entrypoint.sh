#!/bin/sh
# Usage: entrypoint.sh [kv|lock|health|table] [flags], or entrypoint.sh bench|sim COMMAND [flags]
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

# From these the member derives the name and the addresses that no flag, variable or config file sets, so that all containers can share
# one configuration.
export QUORATE_DEFAULT_HOST="${QUORATE_DEFAULT_HOST:-${HOSTNAME:-$(uname -n)}}"
export QUORATE_DEFAULT_LISTEN_HOST="${QUORATE_DEFAULT_LISTEN_HOST:-${LISTEN_HOST:-0.0.0.0}}"
export QUORATE_DEFAULT_CLIENT_PORT="${QUORATE_DEFAULT_CLIENT_PORT:-${CLIENT_PORT-}}"

# With exec, SIGTERM reaches the member directly, so it can transfer leadership.
exec "quorate-$service" "$@"
