#!/usr/bin/env bash
# Makes the server of this machine the first member of an ensemble, or one of a running ensemble, or takes it out again.
# Also moves the leadership and clients away from it.

[ -n "${BASH_VERSION-}" ] || exec bash "$0" "$@" # For "sh zk....sh" where sh is another shell.

usage() {
  echo "Usage: $0 [--config <conf-dir>] begin [--id <number>] [--host <name>] [--ports <quorum>:<election>]" >&2
  echo "       $0 [--config <conf-dir>] join [--observer] [--id <number>] [--host <name>]" \
    "[--ports <quorum>:<election>] [--timeout <seconds>] <host:port>[,...]" >&2
  echo "       $0 [--config <conf-dir>] leave" >&2
  echo "       $0 [--config <conf-dir>] {transfer [<id>] | drain | undrain | shed <percent>} [--url <command URL>]" >&2
}

set +eu # Whoever calls it may have exported SHELLOPTS.

# The folder of this script, also when it was called through symbolic links.
self=${BASH_SOURCE[0]}
while [ -L "$self" ]; do
  target=$(readlink "$self")
  case $target in /*) self=$target ;; *) self=$(dirname "$self")/$target ;; esac
done
ZOOBINDIR=$(CDPATH= cd "$(dirname "$self")" && pwd -P)
if [ -f "$ZOOBINDIR/../libexec/zkEnv.sh" ]; then
  . "$ZOOBINDIR/../libexec/zkEnv.sh"
else
  . "$ZOOBINDIR/zkEnv.sh"
fi
. "$ZOOBINDIR/zkDefaults.sh"

# exec_step STEP ARGUMENT...: replaces the calling shell with the JVM.
exec_step() {
  JVMFLAGS="$CLIENT_JVMFLAGS $JVMFLAGS"
  run_tool io.paddock.client.cli.ensemble.MemberMain "$@"
}

# ask_ensemble STEP ARGUMENT...
ask_ensemble() (exec_step "$@")

# join_step STEP ARGUMENT...: bash runs a trap at once during "wait", but otherwise only after the foreground command has ended.
join_step() {
  exec_step "$@" <&0 &
  wait $!
}

# Sets data_dir; local, where clients connect to the server of this machine; and ssl, whether with TLS.
find_server() {
  config=$ZOOCFG
  read_config "$config" || exit 1
  data_dir=$cfg_data_dir
  (find_client_port) >/dev/null || find_client_port >&2 # Which says where it has looked, and ends.
  find_client_port >/dev/null
  case $address in
    0.0.0.0 | '::' | '[::]') address=localhost ;;
    \[*) ;;
    *:*) address=[$address] ;;
  esac
  local=$address:$port
}

# After find_server. True if zkServer.sh has started it.
is_ours() {
  is_server_of "$(cat "${ZOOPIDFILE:-$cfg_pid_dir/zookeeper_server.pid}" 2>/dev/null)" "$data_dir" "$config"
}

# After find_server. True if a server answers there: a service manager, or start-foreground, leaves no pid file.
is_served() {
  use_jars
  [ -n "$(ask_server srvr 2>/dev/null)" ]
}

# end_join ARGUMENT...: runs when a join exits, also after a signal. The rollback file exists only while a rollback is safe.
end_join() {
  local code=$? step
  trap - EXIT
  trap '' INT TERM HUP # A second signal must not interrupt the rollback.
  # A step that still runs could write files, or make the server a voter, during the rollback.
  for step in $(jobs -pr); do
    kill "$step" 2>/dev/null
    wait "$step" 2>/dev/null
  done
  if [ "$code" -ne 0 ] && [ "$stage" = found-running ]; then
    echo "A server was already running on the client port, so the join has stopped nothing and has kept the new files." \
      "Fix the error and run the join again." >&2
  elif [ "$code" -ne 0 ] && [ -e "$PADDOCK_JOIN_ROLLBACK" ]; then
    { [ "$stage" != started ] || ! is_ours || "$ZOOBINDIR/zkServer.sh" stop "$ZOOCFG"; } \
      && ask_ensemble rollback "$ZOOCFG" "$ZOO_EMBEDDED_DATADIR" "$@"
  elif [ "$code" -ne 0 ] && [ "$stage" = started ]; then
    echo "The server was not stopped and keeps its files, because the ensemble may count it as a member." \
      "Check with \"zkCli.sh config\", then run the join again." >&2
  fi
  rm -rf "$join_dir"
  exit "$code"
}

# join ARGUMENT...
join() {
  use_jars
  SECONDS=0
  stage=preparing
  join_arguments=("$@")
  join_dir=$(mktemp -d 2>/dev/null || mktemp -d "$(dirname "$ZOOCFG")/join.XXXXXX") || exit
  export PADDOCK_JOIN_ROLLBACK=$join_dir/rollback
  trap 'end_join "${join_arguments[@]}"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
  join_step prepare "$ZOOCFG" "$ZOO_EMBEDDED_DATADIR" "$@" || exit
  find_server
  local pid=
  if is_ours || is_served; then
    stage=found-running
  else
    stage=started
    # In the foreground, so that the pid file exists before a rollback.
    # The server's environment need not hold the password.
    # A rollback may remove the configuration, so it is recorded only after the join.
    (unset ZOO_AUTH && PADDOCK_SKIP_CONFIG_RECORD=true "$ZOOBINDIR/zkServer.sh" start "$ZOOCFG") || exit
    pid=$(cat "${ZOOPIDFILE:-$cfg_pid_dir/zookeeper_server.pid}")
  fi
  PADDOCK_JOIN_PID=$pid PADDOCK_JOIN_ELAPSED=$SECONDS \
    join_step vote "$local" "$ssl" "$ZOOCFG" "$ZOO_EMBEDDED_DATADIR" "$@" && record_config "$ZOOCFG"
}

case $1 in
  begin)
    shift
    [ -e "$ZOOCFG" ] || check_defaults >&2 || exit 1 # It would write a configuration with the defaults.
    ask_ensemble begin "$ZOOCFG" "$ZOO_EMBEDDED_DATADIR" "$@" || exit
    find_server
    if ! is_ours && is_served; then
      echo "The server is running, but zkServer.sh did not start it: restart it as it was started, with $ZOOCFG"
      exit
    fi
    unset ZOO_AUTH
    exec "$ZOOBINDIR/zkServer.sh" restart "$ZOOCFG"
    ;;
  join)
    shift
    join "$@"
    ;;
  leave)
    # "leave 3" and "leave --help" must not remove this server.
    if [ $# -gt 1 ]; then
      usage
      exit 2
    fi
    if [ ! -r "$ZOOCFG" ]; then
      echo "Error: the configuration file $ZOOCFG does not exist or cannot be read." >&2
      exit 1
    fi
    find_server
    ask_ensemble leave "$local" "$ssl" "$cfg_myid" || exit
    if ! is_ours && is_served; then
      echo "The server is still running, and zkServer.sh did not start it: stop it as it was started"
      exit
    fi
    "$ZOOBINDIR/zkServer.sh" stop "$ZOOCFG"
    ;;
  transfer | drain | undrain | shed)
    JVMFLAGS="$CLIENT_JVMFLAGS $JVMFLAGS"
    export SERVER_JVMFLAGS JVMFLAGS # They may hold the AdminServer's port.
    run_tool io.paddock.client.cli.ensemble.MaintenanceMain "$ZOOCFG" "$@"
    ;;
  -h | --help)
    usage 2>&1
    printf '%s\n' "" \
      "  begin       make this standalone server the first member of an ensemble" \
      "  join        start this server and add it to the ensemble at <host:port>" \
      "  leave       remove this server from its ensemble and stop it" \
      "  transfer    make server <id>, or an up-to-date follower, the leader; run it on the leader" \
      "  drain       move the leadership and all clients away, and refuse client sessions" \
      "  undrain     accept client sessions again" \
      "  shed        close <percent> of the client connections, to rebalance the ensemble" \
      "" \
      "  --id        server ID; default: the one in myid, or the next free one" \
      "  --host      name or address that the other servers connect to" \
      "  --ports     quorum and election port; default 2888:3888" \
      "  --observer  join without a vote" \
      "  --timeout   give up the join after this many seconds; default 600" \
      "  --url       AdminServer of another server, such as http://zk2:8080/commands" \
      "" \
      "Set ZOO_AUTH='digest super:<password>' to authenticate. TLS and JAAS settings come from CLIENT_JVMFLAGS."
    ;;
  *)
    usage
    exit 2
    ;;
esac
