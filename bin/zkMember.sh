#!/usr/bin/env bash
# Forwards drain, undrain, transfer and shed to "paddock", and everything else to "paddock member".

script=${BASH_SOURCE:-$0}
self=$(readlink -f "$script" 2>/dev/null) || self=$script # It may have been called by a link.

word='' previous=''
for word in "$@"; do # Options with a value, such as --config, may come before the command.
  case $word in
    -*) ;;
    *) case $previous in -*=* | [!-]* | '') break ;; esac ;;
  esac
  previous=$word
done
case $word in drain | undrain | transfer | shed) ;; *) set -- member "$@" ;; esac
exec "${BASH:-bash}" "$(dirname "$self")/paddock" "$@"
