#!/usr/bin/env bash
# An alias of "paddock init": creates empty data directories.

script=${BASH_SOURCE:-$0}
self=$(readlink -f "$script" 2>/dev/null) || self=$script # It may have been called by a link.
exec "${BASH:-bash}" "$(dirname "$self")/paddock" --alias "$0" init "$@"
