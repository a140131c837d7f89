#!/usr/bin/env bash
# The shell: zkCli.sh [--config <conf-dir>] [-server <servers>] [options] [command [argument...]]. zkCli.sh --help says more.

[ -n "${BASH_VERSION-}" ] || exec bash "$0" "$@" # For "sh zk....sh" where sh is another shell.

set +eu # Whoever calls it may have exported SHELLOPTS.

# The folder of this script, also when it was called through symbolic links.
self=${BASH_SOURCE[0]}
while [ -L "$self" ]; do
  target=$(readlink "$self")
  case $target in /*) self=$target ;; *) self=$(dirname "$self")/$target ;; esac
done
case $self in */*) ;; *) self=./$self ;; esac
ZOOBINDIR=$(CDPATH='' cd "${self%/*}/" && pwd -P)
self=$ZOOBINDIR/../libexec/zkEnv.sh
[ -f "$self" ] || self=$ZOOBINDIR/zkEnv.sh
# shellcheck source=bin/zkEnv.sh
. "$self"

[ -z "$chosen_client_heap" ] || heap_warning CLIENT "$chosen_client_heap" >&2
use_jars
find_class_archive shell
if [ "${#archive_flags[@]}" -eq 0 ]; then
  # For the calls to come; this one does not wait for it.
  (trap '' HUP && make_class_archive io.paddock.client.cli.Rehearsal) >/dev/null 2>&1 </dev/null &
fi
java_collector=-XX:+UseG1GC # Only with G1 does Java 17 take its modules ready-made from its archive.
java_options=(-XX:CompileThresholdScaling=10 -Djdk.console=java.base "${archive_flags[@]}")
run_client io.paddock.client.cli.Main "$@"
