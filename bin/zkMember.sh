#!/usr/bin/env bash
# Makes the server of this machine the first member of an ensemble, or one of a running ensemble, or takes it out again.
# Also moves the leadership and clients away from it. zkMember.sh --help lists the commands.

[ -n "${BASH_VERSION-}" ] || exec bash "$0" "$@" # For "sh zk....sh" where sh is another shell.

set +eu # The caller may have exported SHELLOPTS.

self=$(readlink -f "${BASH_SOURCE[0]}" 2>/dev/null) || self=${BASH_SOURCE[0]} # It may have been called by a link.
ZOOBINDIR=$(CDPATH='' cd "$(dirname "$self")" && pwd -P)
self=$ZOOBINDIR/../libexec/zkEnv.sh
[ -f "$self" ] || self=$ZOOBINDIR/zkEnv.sh
# shellcheck source=bin/zkEnv.sh
. "$self"
# shellcheck source=bin/zkDefaults.sh
. "$ZOOBINDIR/zkDefaults.sh"

[ "$1" != begin ] || [ -e "$ZOOCFG" ] || check_defaults >&2 || exit 1 # It would write a configuration with the defaults.
use_jars
running=false
if [[ $1 =~ ^(begin|join|leave)$ ]]; then
  [ ! -r "$ZOOCFG" ] || read_config "$ZOOCFG" || exit 1
  require_root_only_data "$ZOOCFG"
  pid=$(cat "${ZOOPIDFILE:-${cfg_pid_dir:-$ZOO_EMBEDDED_DATADIR}/zookeeper_server.pid}" 2>/dev/null)
  ! is_server_of "$pid" "${cfg_data_dir:-$ZOO_EMBEDDED_DATADIR}" "$ZOOCFG" || running=true
fi
export PADDOCK_PID_FILE=$ZOOPIDFILE PADDOCK_SERVER_FLAGS="$SERVER_JVMFLAGS $JVMFLAGS"
make_log_folder "$CLIENT_JVMFLAGS $JVMFLAGS"
set -f # The flags are words, not patterns.
flags=$CLIENT_JVMFLAGS
for flag in $JVMFLAGS; do # A server that this JVM starts needs the ports of JMX and of its agents.
  [[ $1:$flag =~ ^(begin|join):-(Dcom[.]sun[.]management[.]|javaagent:|agentlib:jdwp) ]] || flags+=" $flag"
done
# Not run_tool: a server that this JVM starts inherits its environment and its OOM score.
# shellcheck disable=SC2086
exec "$JAVA" "-Dzookeeper.log.dir=$ZOO_LOG_DIR" -Dzookeeper.console.threshold=ERROR "${quiet_logback[@]}" $native_access \
  -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "$CLASSPATH" $flags io.paddock.server.command.member.MemberMain \
  "$ZOOBINDIR" "$ZOOCFG" "$ZOO_EMBEDDED_DATADIR" "$running" "$@"
