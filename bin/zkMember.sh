#!/usr/bin/env bash
# An alias of "paddock member": adds this server to an ensemble, removes it, or drains it.

script=${BASH_SOURCE:-$0}
self=$(readlink -f "$script" 2>/dev/null) || self=$script # It may have been called by a link.
exec "${BASH:-bash}" "$(dirname "$self")/paddock" --alias "$0" member "$@"
