#!/usr/bin/env bash
# Prepares empty data directories, so that a server may be started with ZOO_DATADIR_AUTOCREATE_DISABLE set.

[ -n "${BASH_VERSION-}" ] || exec bash "$0" "$@" # For "sh zk....sh" where sh is another shell.

usage() {
  echo "usage: $0 <parameters>"
  echo "  Optional parameters:"
  printf '     %-53s %s\n' -h "This text"
  printf '     %-53s %s\n' --help "This text"
  printf '     %-53s %s\n' "--config <conf-dir>" "Configuration directory; must come first"
  printf '     --configfile=%-40s %s\n' "$ZOOCFG" "ZooKeeper config file"
  printf '     %-53s %s\n' "--myid=#" "ID of this server in its ensemble (1-255)"
  printf '     %-53s %s\n' --force "Delete the existing data"
  exit 1
}

# fail SENTENCE
fail() {
  printf '%s\n' "$1"
  exit 1
}

set +eu # Whoever calls it may have exported SHELLOPTS.

self=$(readlink -f "${BASH_SOURCE[0]}" 2>/dev/null) || self=${BASH_SOURCE[0]} # It may have been called by a link.
ZOOBINDIR=$(CDPATH= cd "$(dirname "$self")" && pwd -P)
self=$ZOOBINDIR/../libexec/zkEnv.sh
[ -f "$self" ] || self=$ZOOBINDIR/zkEnv.sh
. "$self"

config=$ZOOCFG
myid=
force=false

while [ $# -gt 0 ]; do
  case $1 in
    --configfile=*) config=${1#*=} ;;
    --myid=*) myid=${1#*=} ;;
    --configfile | --myid)
      [ $# -gt 1 ] || fail "$1 needs a value"
      [ "$1" = --myid ] && myid=$2 || config=$2
      shift
      ;;
    --force) force=true ;;
    -h | --help) usage ;;
    *)
      echo "Unknown option: $1"
      usage
      ;;
  esac
  shift
done

case $myid in *[!0-9]*) fail "$myid is not a number: --myid takes one from 1 to 255" ;; esac
[ -f "$config" ] && [ -r "$config" ] || fail "Unable to find config file at $config"
read_config "$config" || exit 1
require_root_only_data "$config"
data_dir=$cfg_data_dir
[ -n "$data_dir" ] || fail "Unable to determine dataDir from $config"
data_log_dir=${cfg_data_log_dir:-$data_dir}

has_transactions() {
  local file
  for file in "$data_dir"/version-2/snapshot.[1-9a-f]* "$data_log_dir"/version-2/log.*; do
    [ ! -f "$file" ] || return 0
  done
  return 1
}

if $force; then
  pid_file=${ZOOPIDFILE:-$cfg_pid_dir/zookeeper_server.pid}
  if [ -f "$pid_file" ] && is_server_of "$(cat "$pid_file")" "$data_dir" "$config"; then
    fail "A server is running on $data_dir (process $(cat "$pid_file")): stop it first"
  fi
  # A server under a supervisor has no PID file. If that server is empty, it may go on: in a container it cannot be stopped first.
  read -r holder 2>/dev/null <"$data_dir/version-2/paddock.lock" || holder=''
  if is_server_of "$holder" "$data_dir" "$config" && has_transactions; then
    fail "A server is running on $data_dir (process $holder): stop it first"
  fi
  echo "Force enabled, data/txnlog directories will be re-initialized"
else
  [ ! -e "$data_dir/version-2" ] \
    || fail "ZooKeeper data directory already exists at $data_dir (or use --force to force re-initialization)"
  [ ! -e "$data_log_dir/version-2" ] \
    || fail "ZooKeeper txnlog directory already exists at $data_log_dir (or use --force to force re-initialization)"
fi

# empty FOLDER: but for what a server has set aside, which may be the last whole copy.
empty() {
  local kept=("$1"/quarantine-*)
  if [ -d "${kept[0]}" ]; then
    echo "Keeping the quarantine-N folders in $1; remove them when you no longer need them"
    find "$1/" -mindepth 1 -maxdepth 1 ! -name 'quarantine-*' -exec rm -rf {} +
  else
    rm -rf "$1"
  fi
}

rm -rf "$data_dir/myid" && empty "$data_dir/version-2" \
  && { [ "$data_log_dir" = "$data_dir" ] || empty "$data_log_dir/version-2"; } \
  && make_private_folder "$data_dir" "$data_log_dir" "$data_dir/version-2" "$data_log_dir/version-2" || exit 1
if [ -n "$myid" ]; then
  echo "Using myid of $myid"
  echo "$myid" >"$data_dir/myid" || exit 1
else
  echo "No myid provided, be sure to specify it in $data_dir/myid if using non-standalone"
fi
true >"$data_dir/initialize"
