#!/usr/bin/env bash
# probe.sh alive|serving: checks the server in this container, at the client port of its zoo.cfg or at ZOO_PROBE_PORT.
#   alive    for liveness probes: the process answers. A server that loads its data or waits for a quorum is alive.
#   serving  for readiness probes: the server accepts sessions.
# Starts Java only to read a changed zoo.cfg, and to ask a TLS-only server whether it is serving. entrypoint.sh passes
# cache-port, so that the first probe needs no Java either.
state=${1-}
if [ "$state" != alive ] && [ "$state" != serving ] && [ "$state" != cache-port ]; then
  echo "Usage: $0 alive|serving" >&2
  exit 2
fi

# Sets port, address, ssl and data_dir. A JVM can take longer than a probe's timeout under a CPU limit, so a file caches the result.
find_cached_port() {
  local cache=${TMPDIR:-/tmp}/paddock-probe-$UID sum cached_sum new
  # A reconfiguration rewrites zoo.cfg, and the pattern also covers its dynamic files.
  sum=$(cksum "$ZOOCFG"* "${ZOO_DATA_DIR:-/data}/myid" 2>/dev/null | cksum)
  if [ -O "$cache" ] && IFS='|' read -r cached_sum ssl port address data_dir <"$cache" && [ "$cached_sum" = "$sum" ]; then
    return
  fi
  read_config "$ZOOCFG" || exit 1
  # shellcheck disable=SC2154 # read_config sets them.
  ssl=$cfg_ssl port=$cfg_port address=$cfg_address data_dir=$cfg_data_dir
  [ -n "$port" ] || exit 1
  { new=$(mktemp "$cache.XXXXXX") && echo "$sum|$ssl|$port|$address|$data_dir" >"$new" && mv -f "$new" "$cache"; } 2>/dev/null
}

address=127.0.0.1
port=${ZOO_PROBE_PORT:-2181}
ssl=false
data_dir=${ZOO_DATA_DIR:-/data}
if [ -z "${ZOO_PROBE_PORT-}" ]; then
  for ZOOCFGDIR in "${ZOO_CONF_DIR:-/conf}" "${TMPDIR:-/tmp}/paddock-conf"; do
    [ -f "$ZOOCFGDIR/zoo.cfg" ] || continue
    ZOOBINDIR=$(dirname "${BASH_SOURCE[0]}")/../../bin
    # shellcheck source=/dev/null
    . "$ZOOBINDIR/zkEnv.sh"
    find_cached_port
    break
  done
fi
[ "$state" != cache-port ] || exit 0

connect() {
  exec 3<>"/dev/tcp/${address//[][]/}/$port"
}

ask() {
  if $ssl; then
    (run_probe "$CLIENT_JVMFLAGS" io.paddock.client.FourLetterWord "$address" "$port" "$1" true)
  else
    connect && printf %s "$1" >&3 && cat <&3
  fi
}

# The client port opens only after the data has loaded. Until then the server keeps its process id in this file.
is_loading() {
  local pid
  read -r pid _ 2>/dev/null <"$data_dir/paddock.loading" && [[ $pid =~ ^[0-9]+$ ]] && { [ -d "/proc/$pid" ] || kill -0 "$pid" 2>/dev/null; }
}

if [ "$state" = serving ]; then
  ask srvr | grep -q "^Mode: "
elif is_loading; then
  exit 0
elif $ssl; then
  (connect) # A liveness probe must not depend on a client certificate.
else
  [ -n "$(ask ruok)" ] # A command that is not on the whitelist gets a response too.
fi
