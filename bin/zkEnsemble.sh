#!/usr/bin/env bash
# Three servers on this machine, as a demonstration: each with its own configuration, data and log below one folder. An
# ensemble for work has its servers on machines of their own, see docs/start/first-ensemble.md.

[ -n "${BASH_VERSION-}" ] || exec bash "$0" "$@" # For "sh zk....sh" where sh is another shell.

usage() {
  cat >&2 <<'TEXT'
Usage: zkEnsemble.sh [--directory DIR] [--port PORT] [--table] {start|status|stop} [SERVER...]
  start    creates missing files in DIR (default: ./paddock-ensemble), starts servers 1, 2 and 3, and
           waits until they serve
  status   shows each server's role, or why it is not serving; exits with 1 if any server is not serving.
           Prints a table on a terminal or with --table, and otherwise one "Server N: ..." line per server
  stop     stops the servers and keeps their data; remove DIR to delete the data
SERVER is 1, 2 or 3 and limits the command to that server, for example to try a failover.
Clients connect to PORT (2181), PORT+1 and PORT+2. The quorum ports are PORT+10 to PORT+12, and the election ports
are PORT+20 to PORT+22. The consoles are on PORT+30 to PORT+32, and the metrics on PORT+50 to PORT+52.
TEXT
}

set +eu # Whoever calls it may have exported SHELLOPTS.

die() {
  echo "Error: $1" >&2
  exit 1
}

self=${BASH_SOURCE[0]}
while [ -L "$self" ]; do
  target=$(readlink "$self")
  case $target in /*) self=$target ;; *) self=$(dirname "$self")/$target ;; esac
done
bin=$(CDPATH= cd "$(dirname "$self")" && pwd -P)

directory=$PWD/paddock-ensemble
port=2181
table=false
[ ! -t 1 ] || table=true # Scripts keep getting the lines that they parse.
while :; do
  case $1 in
    --directory)
      [ -n "$2" ] || die "--directory needs a folder."
      case $2 in /*) directory=$2 ;; *) directory=$PWD/$2 ;; esac
      shift 2
      ;;
    --port)
      case $2 in
        '' | *[!0-9]*) die "--port needs a number, found \"$2\"." ;;
      esac
      port=$2
      shift 2
      ;;
    --table)
      table=true
      shift
      ;;
    -h | --help)
      usage 2>&1
      exit 0
      ;;
    *) break ;;
  esac
done
action=$1
case $action in
  start | status | stop) shift ;;
  *)
    usage
    exit 2
    ;;
esac
servers=("${@:-1}")
[ $# -gt 0 ] || servers=(1 2 3)
for server in "${servers[@]}"; do
  case $server in
    1 | 2 | 3) ;;
    *) die "there is no server \"$server\": they are 1, 2 and 3." ;;
  esac
done

# write_configuration SERVER
write_configuration() {
  local home=$directory/server$1 other
  [ ! -f "$home/zoo.cfg" ] || return 0
  mkdir -p -m 700 "$home/data" || exit 1
  echo "$1" >"$home/data/myid" || exit 1
  {
    echo "tickTime=2000"
    echo "initLimit=10"
    echo "syncLimit=5"
    echo "dataDir=$home/data"
    echo "clientPort=$((port + $1 - 1))"
    echo "clientPortAddress=127.0.0.1"
    echo "admin.serverPort=$((port + 29 + $1))"
    echo "metricsPort=$((port + 49 + $1))"
    echo "metricsPortAddress=127.0.0.1"
    for other in 1 2 3; do
      echo "server.$other=127.0.0.1:$((port + 9 + other)):$((port + 19 + other))"
    done
  } >"$home/zoo.cfg" || exit 1
}

# client_port SERVER: as its configuration says, which may be older than this call.
client_port() {
  sed -n 's/^clientPort=//p' "$directory/server$1/zoo.cfg"
}

# url SERVER KEY PATH: prints "-" if the configuration lacks the key, as those of earlier releases do.
url() {
  local http_port
  http_port=$(sed -n "s/^$2=//p" "$directory/server$1/zoo.cfg")
  [ -n "$http_port" ] && echo "http://127.0.0.1:$http_port$3" || echo -
}

# on SERVER ACTION: lets zkServer.sh do that. A demonstration does not turn off the installation's built-in defaults.
on() {
  PADDOCK_SKIP_CONFIG_RECORD=true ZOO_LOG_DIR=$directory/server$1 \
    "$bin/zkServer.sh" --config "$directory/server$1" "$2" 2>/dev/null
}

# tell SERVER: its mode and what it knows of the others, in one line; or that it does not serve, and why, and fails.
tell() {
  ZOO_LOG_DIR=$directory/server$1 "$bin/zkServer.sh" --config "$directory/server$1" status 2>&1 | {
    local line mode= others= reason= asked=false serves=false
    while IFS= read -r line; do
      case $line in
        "Client port found"*) asked=true ;;
        Epoch:* | Leading\ server:* | Behind:* | Quorum:* | Server\ [0-9]*:*) others+=", $line" ;;
        Mode:*)
          mode=$line
          serves=true
          ;;
        "Error"*) mode="$line$reason" ;;
        # The first line is the reason, the others explain it.
        *) ! $asked || reason=${reason:- $line} ;;
      esac
    done
    printf '%s%s' "$mode" "$others"
    $serves
  }
}

print_columns() {
  printf '%-6s  %-11s  %-5s  %-15s  %-31s  %-30s  %s\n' "$@"
}

# print_row SERVER LINE: the table row for a line from tell.
print_row() {
  local role="not serving" epoch=- state=${2#"Error contacting service. It is probably not running. "}
  if [[ $2 =~ ^Mode:\ ([a-z-]+) ]]; then
    role=${BASH_REMATCH[1]} state=-
    [[ ! $2 =~ Epoch:\ ([0-9]+) ]] || epoch=${BASH_REMATCH[1]}
    [[ ! $2 =~ Behind:\ ([^,]+) ]] || state="${BASH_REMATCH[1]} behind"
    [[ ! $2 =~ Quorum:\ ([^,]+) ]] || state=${BASH_REMATCH[1]}
  elif ! runs "$1"; then
    role=stopped state=-
  fi
  print_columns "$1" "$role" "$epoch" "127.0.0.1:$(client_port "$1")" "$(url "$1" admin.serverPort /console/)" \
    "$(url "$1" metricsPort /metrics)" "$state"
}

# runs SERVER: whether it has a process.
runs() {
  local data pid
  data=$(sed -n 's/^dataDir=//p' "$directory/server$1/zoo.cfg" 2>/dev/null)
  pid=$(cat "$data/zookeeper_server.pid" 2>/dev/null)
  case $pid in
    '' | 0 | *[!0-9]*) return 1 ;;
  esac
  kill -0 "$pid" 2>/dev/null
}

# await_service: until what was started serves, if enough run for that. For three on one machine half a minute is long.
await_service() {
  local server running=0 waiting=("${servers[@]}") end=$((SECONDS + 30))
  for server in 1 2 3; do
    ! runs "$server" || running=$((running + 1))
  done
  if [ "$running" -lt 2 ]; then
    echo "A quorum needs 2 of the 3 servers: start another one."
    return
  fi
  while [ "${#waiting[@]}" -gt 0 ] && [ "$SECONDS" -lt "$end" ]; do
    if tell "${waiting[0]}" >/dev/null; then
      waiting=("${waiting[@]:1}")
    else
      sleep 0.2
    fi
  done
  if [ "${#waiting[@]}" -gt 0 ]; then
    echo "Not serving yet: ${waiting[*]}. To see why: zkEnsemble.sh --directory $directory status"
    failed=1
  fi
}

# A fresh clone is built here, because the function "on" would hide the progress and the errors.
if [ -f "$bin/../pom.xml" ]; then
  (ZOOBINDIR=$bin ZOOCFGDIR=$directory && . "$bin/zkEnv.sh" && use_jars) || exit 1
fi

failed=0
for server in "${servers[@]}"; do
  case $action in
    start)
      write_configuration "$server"
      printf 'Server %s, clients on port %s: ' "$server" "$(client_port "$server")"
      on "$server" start || runs "$server" || failed=1 # It may have been running.
      ;;
    stop)
      [ -d "$directory/server$server" ] || die "there is no ensemble in $directory."
      printf 'Server %s: ' "$server"
      on "$server" stop || failed=1
      ;;
    status)
      [ -d "$directory/server$server" ] || die "there is no ensemble in $directory."
      told=$(tell "$server") || failed=1
      if $table; then
        [ "$server" != "${servers[0]}" ] || print_columns SERVER ROLE EPOCH CLIENTS CONSOLE METRICS STATE
        print_row "$server" "$told"
      else
        printf 'Server %s: %s\n' "$server" "$told"
      fi
      ;;
  esac
done
if [ "$action" = start ] && [ "$failed" = 0 ]; then
  for server in 1 2 3; do
    write_configuration "$server"
  done
  await_service
  for server in "${servers[@]}"; do
    console=$(url "$server" admin.serverPort /console/)
    [ "$console" = - ] || echo "Console of server $server: $console  Metrics: $(url "$server" metricsPort /metrics)" >&2
  done
  echo "Clients connect to 127.0.0.1:$(client_port 1),127.0.0.1:$(client_port 2),127.0.0.1:$(client_port 3)." \
    "Their files are in $directory."
fi
exit "$failed"
