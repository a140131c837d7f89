#!/usr/bin/env bash
# Copies what a server holds while it runs, and goes back to any moment in that: zkBackup.sh take <folder>, and more commands
# that a call without any lists.

[ -n "${BASH_VERSION-}" ] || exec bash "$0" "$@" # For "sh zk....sh" where sh is another shell.

set +eu # Whoever calls it may have exported SHELLOPTS.

self=$(readlink -f "${BASH_SOURCE[0]}" 2>/dev/null) || self=${BASH_SOURCE[0]} # It may have been called by a link.
ZOOBINDIR=$(CDPATH= cd "$(dirname "$self")" && pwd -P)
self=$ZOOBINDIR/../libexec/zkEnv.sh
[ -f "$self" ] || self=$ZOOBINDIR/zkEnv.sh
. "$self"

# Sets applied to the last transaction that the server has applied, or ends. It is empty for a server that is alone and does not
# run: its log can be taken as it is. Sets applied_at to a time in ms up to which that transaction was the last committed one.
find_applied() {
  local answer
  find_client_port >&2
  use_jars
  applied_at=$(now_ms)
  answer=$(ask_server srvr 2>/dev/null)
  applied=$(printf '%s\n' "$answer" | sed -n 's/^Zxid: //p')
  if [ -z "$applied" ] && [ -n "$config" ] && $cfg_member; then
    if $ssl && ! answer=$(ask_server srvr 2>&1); then
      echo "Error: cannot query the server on TLS port $port: $answer" >&2
      echo "This command reads the zookeeper.ssl.* properties of its trust store and key store from CLIENT_JVMFLAGS," \
        "or from the --client-configuration of paddock backup take." >&2
      exit 1
    fi
    echo "Error: the server does not answer on port $port, or has no quorum." >&2
    echo "A member's log can hold uncommitted transactions, and only a running server knows the last committed zxid." \
      "Take the backup on a member that is serving requests." >&2
    exit 1
  fi
  case $answer in
    '' | *"Mode: standalone"*) ;;
    *"Mode: read-only"*)
      echo "Error: the server on port $port is read-only because it has no quorum." >&2
      echo "Its data can be outdated, and its log can hold uncommitted transactions. Take the backup on a member of the quorum." >&2
      exit 1
      ;;
    # A member can be behind the quorum for syncLimit ticks before it stops serving.
    *) [ -z "$applied" ] || applied_at=$((applied_at - $(number_or "$cfg_sync_limit" 5) * $(number_or "$cfg_tick_time" 3000))) ;;
  esac
}

# The date of macOS and BusyBox has no milliseconds.
now_ms() {
  local now
  now=$(date +%s%3N)
  [[ $now =~ ^[0-9]{13}$ ]] || now=$(date +%s)000
  echo "$now"
}

# number_or VALUE DEFAULT
number_or() {
  [[ $1 =~ ^[1-9][0-9]*$ ]] && echo "$1" || echo "$2"
}

# check_destination ARGUMENT...: root creates and deletes files there. The values of take's options are numbers.
check_destination() {
  local argument previous=
  for argument; do
    if [[ $argument != -* && ! ($previous == -* && $argument =~ ^[0-9]+$) ]]; then
      service_only=true reserve_for_root directory "$argument"
    fi
    case $argument in *=* | *-json | *-full) previous= ;; *) previous=$argument ;; esac
  done
}

data_dir=
data_log_dir=
applied=
applied_at=
case $1 in
  take)
    find_data
    check_destination "${@:2}"
    find_applied
    # It has time; the server has not.
    renice -n 10 -p $$ >/dev/null 2>&1
    ionice -c 3 -p $$ 2>/dev/null
    ;;
  restore)
    find_data
    require_root_only_data "$config"
    ;;
esac
run_tool io.paddock.server.backup.BackupMain "$data_dir" "$data_log_dir" "$applied${applied_at:+@$applied_at}" "$@"
