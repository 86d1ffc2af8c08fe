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

# A container's host name says nothing about its machine, so tables would count three containers on one host as three machines.
# The check applies to a node with a list of several members, and not to subcommands.
if [ "$service" = table ] && [ -z "${QUORATE_MACHINE-}" ]; then
  case " $* " in
    ' '[a-z]* | *' --machine'[=\ ]* | *' --help '* | *' --version '*) ;;
    *)
      if printf '%s\n' "${QUORATE_INITIAL_CLUSTER-}" "$@" | grep -Eq ', *[^ ,=/]+ *= *[a-z]+://'; then
        echo "E_ARGUMENT: a container cannot tell on which machine it runs. Set --machine or QUORATE_MACHINE to the name of its host." >&2
        exit 64
      fi
      ;;
  esac
fi

# From these the member derives the name and the addresses that no flag, variable or config file sets, so that all containers can share
# one configuration.
export QUORATE_DEFAULT_HOST="${QUORATE_DEFAULT_HOST:-${HOSTNAME:-$(uname -n)}}"
export QUORATE_DEFAULT_LISTEN_HOST="${QUORATE_DEFAULT_LISTEN_HOST:-${LISTEN_HOST:-0.0.0.0}}"
export QUORATE_DEFAULT_CLIENT_PORT="${QUORATE_DEFAULT_CLIENT_PORT:-${CLIENT_PORT-}}"

# With exec, SIGTERM reaches the member directly, so it can transfer leadership.
exec "quorate-$service" "$@"
