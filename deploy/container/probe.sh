#!/usr/bin/env bash
# probe.sh alive|serving: checks the server in this container, at the client port of its zoo.cfg or at ZOO_PROBE_PORT.
#   alive    for liveness probes: the process answers. A server that waits for a quorum is alive.
#   serving  for readiness probes: the server accepts sessions.
# Starts Java to read zoo.cfg, unless ZOO_PROBE_PORT is set, and to ask a TLS-only server whether it is serving.
state=${1-}
if [ "$state" != alive ] && [ "$state" != serving ]; then
  echo "Usage: $0 alive|serving" >&2
  exit 2
fi

address=127.0.0.1
port=${ZOO_PROBE_PORT:-2181}
ssl=false
if [ -z "${ZOO_PROBE_PORT-}" ]; then
  for ZOOCFGDIR in "${ZOO_CONF_DIR:-/conf}" "${TMPDIR:-/tmp}/paddock-conf"; do
    [ -f "$ZOOCFGDIR/zoo.cfg" ] || continue
    ZOOBINDIR=$(dirname "${BASH_SOURCE[0]}")/../../bin
    # shellcheck source=/dev/null
    . "$ZOOBINDIR/zkEnv.sh"
    find_data
    find_client_port >/dev/null
    break
  done
fi

connect() {
  exec 3<>"/dev/tcp/${address//[][]/}/$port"
}

ask() {
  if $ssl; then
    ask_server "$1"
  else
    connect && printf %s "$1" >&3 && cat <&3
  fi
}

if [ "$state" = serving ]; then
  ask srvr | grep -q "^Mode: "
elif $ssl; then
  (connect) # A liveness probe must not depend on a client certificate.
else
  [ -n "$(ask ruok)" ] # A command that is not on the whitelist gets a response too.
fi
