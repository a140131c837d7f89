#!/usr/bin/env bash
# Forwards to "paddock doctor": checks a server's files or a running ensemble, and changes nothing.

script=${BASH_SOURCE:-$0}
self=$(readlink -f "$script" 2>/dev/null) || self=$script # It may have been called by a link.
exec "${BASH:-bash}" "$(dirname "$self")/paddock" doctor "$@"
