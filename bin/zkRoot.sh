# shellcheck shell=bash
# Finds out whether a user other than root can change a path. zkEnv.sh sources this file when root runs a script of the Debian
# package, whose user paddock owns the configuration, the data and the logs.

service_groups=" $(id -G paddock 2>/dev/null) "

# other_writer PATH [IS_PARENT [LINKS]]: prints a user who can change the path, a directory above it or a link on the way, and
# then that part. Fails if there is no such user. The path need not exist.
other_writer() {
  local path=$1 is_parent=${2:-false} links=${3:-0} fields='^([0-9]+) ([0-9]+) ([0-9]+) (.*)' facts target
  [[ $path == /* ]] || path=$(pwd -P)/$path
  while [ -n "$path" ] && ((links <= 40)); do # Linux follows at most 40 links.
    if facts=$(stat -c '%u %g 0%a %U' "$path" 2>/dev/null) && [[ $facts =~ $fields ]]; then
      if [ "${BASH_REMATCH[1]}" != 0 ]; then
        printf '%s\n' "${BASH_REMATCH[4]} $path"
        return 0
      elif [ -L "$path" ]; then
        target=$(readlink "$path")
        [[ $target == /* ]] || target=${path%/*}/$target
        ! other_writer "$target" "$is_parent" $((links + 1)) || return 0
      elif [ ! -c "$path" ] && service_may_write "${BASH_REMATCH[2]}" "${BASH_REMATCH[3]}" "$is_parent"; then
        printf '%s\n' "paddock $path"
        return 0
      fi
    fi
    path=${path%/*} is_parent=true
  done
  return 1
}

# service_may_write GROUP MODE IS_PARENT: in a sticky parent such as /tmp, nobody can replace root's entries.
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
