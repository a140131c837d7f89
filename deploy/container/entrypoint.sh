#!/usr/bin/env bash
# Starts a container. Unless a zoo.cfg exists, writes one from the environment, with the variables and defaults of ZooKeeper's
# official image. Then runs the command.
set -eu

data=${ZOO_DATA_DIR:-/data}
logs=${ZOO_DATA_LOG_DIR:-/datalog}
folder=${ZOO_CONF_DIR:-/conf}
export PADDOCK_CONTAINER=true ZOO_CONF_DIR=$folder ZOOCFGDIR=$folder ZOO_LOG_DIR=${ZOO_LOG_DIR:-/logs}

# A container that starts as root gives its volumes to the server's user. A read-only mount, or an NFS export that squashes
# root, refuses that and may still be usable: require_writable reports the directories that matter.
if [ "${1-}" = zkServer.sh ] && [ "$(id -u)" = 0 ]; then
  mkdir -p "$data" "$logs" "$ZOO_LOG_DIR" 2>/dev/null || true
  # Only the files that need it: "paddock backup" treats a snapshot whose owner was set as replaced data.
  find -H "$data" "$logs" "$ZOO_LOG_DIR" "$folder" ! -uid 1000 -exec chown -h 1000:1000 {} + 2>/dev/null || true
  exec setpriv --reuid=1000 --regid=1000 --clear-groups "$0" "$@"
fi

# require_writable DIRECTORY VARIABLE
require_writable() {
  mkdir -p "$1" 2>/dev/null && [ -w "$1" ] && return
  echo "Error: $1 ($2) is not writable for user $(id -u), which runs the server." \
    "Mount the volume read-write and make $(id -u):$(id -g) its owner: chown -R $(id -u):$(id -g) on the host," \
    "or fsGroup: $(id -g) in Kubernetes. A container that starts as root (--user 0) changes the owner itself." >&2
  exit 3
}

configuration() {
  local line
  echo "dataDir=$data"
  echo "dataLogDir=$logs"
  echo "tickTime=${ZOO_TICK_TIME:-2000}"
  echo "initLimit=${ZOO_INIT_LIMIT:-5}"
  echo "syncLimit=${ZOO_SYNC_LIMIT:-2}"
  echo "autopurge.snapRetainCount=${ZOO_AUTOPURGE_SNAPRETAINCOUNT:-3}"
  # Without the key, the server purges daily and by size. That is not the default, because an upgrade must not start to delete files.
  [ "${ZOO_AUTOPURGE_PURGEINTERVAL-}" = auto ] || echo "autopurge.purgeInterval=${ZOO_AUTOPURGE_PURGEINTERVAL:-0}"
  echo "maxClientCnxns=${ZOO_MAX_CLIENT_CNXNS:-60}"
  echo "standaloneEnabled=${ZOO_STANDALONE_ENABLED:-true}"
  echo "admin.enableServer=${ZOO_ADMINSERVER_ENABLED:-true}"
  set -f # Words, not patterns.
  for line in ${ZOO_SERVERS:-server.1=localhost:2888:3888;2181}; do
    echo "$line"
  done
  [ -z "${ZOO_4LW_COMMANDS_WHITELIST-}" ] || echo "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
  for line in ${ZOO_CFG_EXTRA-}; do
    echo "$line"
  done
  set +f
}

# The number of a member. "ordinal" is for sets of containers whose names end in 0, 1, 2: they are members 1, 2, 3.
member() {
  case ${ZOO_MY_ID-} in
    '') echo 1 ;;
    ordinal) echo $((${HOSTNAME##*-} + 1)) ;;
    *) echo "$ZOO_MY_ID" ;;
  esac
}

if [ ! -f "$folder/zoo.cfg" ]; then
  require_writable "$data" ZOO_DATA_DIR
  require_writable "$logs" ZOO_DATA_LOG_DIR
  if [ ! -w "$folder" ]; then
    folder=${TMPDIR:-/tmp}/paddock-conf # zkEnv.sh and probe.sh look here too.
    require_writable "$folder" "used because ZOO_CONF_DIR is read-only"
  fi
  configuration >"$folder/zoo.cfg"
  # Tells "paddock recover" that no server will read this file.
  [[ $* == *zkServer.sh* ]] || : >"$folder/.zoo.cfg.generated"
else
  rm -f "$folder/.zoo.cfg.generated" 2>/dev/null || true # The directory has outlived a container.
fi
mkdir -p "$logs" 2>/dev/null || true # A mounted zoo.cfg may name another directory.
if [ ! -f "$data/myid" ]; then
  require_writable "$data" ZOO_DATA_DIR
  member >"$data/myid"
fi

# The server reports a faulty zoo.cfg itself.
[[ $* != *zkServer.sh* ]] || "$(dirname "$(readlink -f "$0")")/probe.sh" cache-port >/dev/null 2>&1 </dev/null || true

# The AdminServer answers at the container's address, without the commands that download or replace all znodes. Keys in
# zoo.cfg and later flags override these defaults.
defaults="-Dzookeeper.admin.serverAddress=0.0.0.0 -Dzookeeper.admin.snapshot.enabled=false -Dzookeeper.admin.restore.enabled=false"
export SERVER_JVMFLAGS="$defaults ${SERVER_JVMFLAGS-}"

exec "$@"
