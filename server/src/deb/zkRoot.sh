# shellcheck shell=bash disable=SC2154 # zkEnv.sh sets the other variables.
# Finds out whether a user other than root can change a path. zkEnv.sh sources this file when root runs a script of the Debian
# package, whose user paddock owns the configuration, the data and the logs.

service_uid=$(id -u paddock 2>/dev/null)
service_groups=" $(id -G paddock 2>/dev/null) "

# A caller sets this to true for a path that often belongs to a third user, such as an unpacked JDK or a mounted backup directory.
service_only=false

# is_trusted UID: the user who called sudo is already root.
is_trusted() {
  [ "$1" = 0 ] || { [ "$1" != "$service_uid" ] && { $service_only || [ "$1" = "$SUDO_UID" ]; }; }
}

# other_writer PATH [HAS_CHILD [LINKS]]: prints a user who can change the path, a directory above it or a link on the way, and
# then that part. Fails if there is no such user. The path need not exist.
other_writer() {
  local path=$1 has_child=${2:-false} links=${3:-0} fields='^([0-9]+) ([0-9]+) ([0-9]+) (.*)' facts target
  [[ $path == /* ]] || path=$(pwd -P)/$path
  while [ -n "$path" ] && ((links <= 40)); do # Linux follows at most 40 links.
    if facts=$(stat -c '%u %g 0%a %U' "$path" 2>/dev/null) && [[ $facts =~ $fields ]]; then
      if ! is_trusted "${BASH_REMATCH[1]}"; then
        printf '%s\n' "${BASH_REMATCH[4]} $path"
        return 0
      elif [ -L "$path" ]; then
        target=$(readlink "$path")
        [[ $target == /* ]] || target=${path%/*}/$target
        ! other_writer "$target" "$has_child" $((links + 1)) || return 0
      elif [ ! -c "$path" ] && service_may_write "${BASH_REMATCH[2]}" "${BASH_REMATCH[3]}" "$has_child"; then
        printf '%s\n' "paddock $path"
        return 0
      fi
      has_child=true
    else
      has_child=false
    fi
    path=${path%/*}
  done
  return 1
}

# service_may_write GROUP MODE HAS_CHILD: in a sticky directory such as /tmp, nobody can replace root's entries, but anybody can
# create a missing one.
service_may_write() {
  if $3 && (($2 & 01000)); then
    return 1
  fi
  (($2 & 02)) || { (($2 & 020)) && [[ $service_groups == *" $1 "* ]]; }
}

# require_root_only PATH...: exits if another user can change one of the paths. Empty arguments are skipped.
require_root_only() {
  local path found
  for path; do
    if [ -n "$path" ] && found=$(other_writer "$path"); then
      echo "Error: root must not run this command, because ${found%% *} can change ${found#* }. Prefix it with: sudo -u ${found%% *}" >&2
      exit 1
    fi
  done
}

# reserve_for_root {directory|file} PATH...: the same for paths that root will create. It first creates a part that is missing in a
# sticky directory, so that no other user can do so after the check.
reserve_for_root() {
  local kind=$1 path part parent
  shift
  for path; do
    [ -n "$path" ] || continue
    part=$path
    while parent=$(dirname -- "$part") && [ ! -e "$parent" ] && [ "$parent" != "$part" ]; do part=$parent; done
    if [ ! -e "$part" ] && [ -k "$parent" ] && ! other_writer "$parent" true >/dev/null; then
      if [ "$kind" = file ] && [ "$part" = "$path" ]; then
        dd if=/dev/null of="$part" conv=excl 2>/dev/null # Follows no link.
      else
        mkdir -m 700 -- "$part" 2>/dev/null
      fi
    fi
    require_root_only "$path"
  done
}

# require_root_only_conf DIRECTORY: the directory is on the class path, and these files can run code.
require_root_only_conf() {
  require_root_only "$1" "$1/zookeeper-env.sh" "$1/java.env" "$1/logback.xml"
}

# require_root_only_data CONFIG: after read_config, for a script that creates files in the server's directories.
require_root_only_data() {
  require_root_only "$1"
  reserve_for_root directory "$cfg_data_dir" "$cfg_data_log_dir" \
    "${cfg_data_dir:+$cfg_data_dir/version-2}" "${cfg_data_log_dir:+$cfg_data_log_dir/version-2}"
}

# check_command COMMAND ARGUMENT...: checks the paths that a subcommand of bin/paddock will use. Java has not parsed the arguments
# yet, so this checks every one that could be such a path.
check_command() {
  local config=$ZOOCFG directory=paddock-ensemble argument previous='' id
  [ "$1" != trial ] || directory=paddock-trial
  for argument in "${@:2}"; do
    [[ $argument != --configfile=* && $argument != --directory=* ]] || previous=${argument%%=*} argument=${argument#*=}
    [ "$1:$previous" != init:--configfile ] || config=$argument
    [ "$previous" != --directory ] || directory=$argument
    previous=$argument
  done
  case $1:$2 in
    demo:*)
      reserve_for_root directory "$directory"
      for id in 1 2 3; do
        require_root_only_conf "$directory/server$id"
        check_config_and_data "$directory/server$id/zoo.cfg"
      done
      ;;
    trial:init) reserve_for_root directory "$directory" ;;
    init:* | recover:* | backup:restore | member:begin | member:join | member:leave) check_config_and_data "$config" ;;
    purge:*) require_root_only "$config" ;;
    backup:take)
      require_root_only "$config"
      check_destination "${@:3}"
      ;;
  esac
}

# check_config_and_data CONFIG: the file need not exist.
check_config_and_data() {
  [ ! -f "$1" ] || read_config "$1" || exit 1
  require_root_only_data "$1"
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

(require_root_only "$default_conf_dir" "$default_conf_dir/logback.xml" 2>/dev/null) || default_conf_dir=$ZOOKEEPER_PREFIX/defaults
(require_root_only "$default_log_dir" 2>/dev/null) || default_log_dir=$(readlink -f "$default_log_dir")-root
