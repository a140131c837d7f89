#!/usr/bin/env bash
# Three servers on this machine, as a demonstration: each with its own configuration, data and log below one folder. An
# ensemble for work has its servers on machines of their own, see docs/start/first-ensemble.md.

[ -n "${BASH_VERSION-}" ] || exec bash "$0" "$@" # For "sh zk....sh" where sh is another shell.

set +eu # The caller may have exported SHELLOPTS.

self=$(readlink -f "${BASH_SOURCE[0]}" 2>/dev/null) || self=${BASH_SOURCE[0]} # It may have been called by a link.
ZOOBINDIR=$(CDPATH='' cd "$(dirname "$self")" && pwd -P)
self=$ZOOBINDIR/../libexec/zkEnv.sh
[ -f "$self" ] || self=$ZOOBINDIR/zkEnv.sh

directory=paddock-ensemble previous=''
for argument; do
  [ "$previous" != --directory ] || directory=$argument
  previous=$argument
done

# In a subshell and without environment files, because the servers inherit this script's environment.
# shellcheck source=/dev/null
# shellcheck disable=SC2034,SC2154 # zkEnv.sh reads ZOOCFGDIR, and sets jars.
found=$(ZOOCFGDIR=$ZOOBINDIR && . "$self" && reserve_for_root directory "$directory" && use_jars && printf '%s\n' "$JAVA" "$jars") || exit 1
terminal=false
[ ! -t 1 ] || terminal=true
exec "${found%%$'\n'*}" -XX:TieredStopAtLevel=1 -XX:-UsePerfData "-Dpaddock.demo.terminal=$terminal" \
  -cp "${found#*$'\n'}" io.paddock.server.command.demo.DemoMain "$ZOOBINDIR/zkServer.sh" "$@"
