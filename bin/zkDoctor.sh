#!/usr/bin/env bash
# Checks a server's files before a migration, or a running ensemble, and changes nothing. zkDoctor.sh --help lists the options.

[ -n "${BASH_VERSION-}" ] || exec bash "$0" "$@" # For "sh zk....sh" where sh is another shell.

set +eu # The caller may have exported SHELLOPTS.

# Exit code 1 means "warnings", so every failure before the check exits with 2.
trap 'exit 2' EXIT

self=$(readlink -f "${BASH_SOURCE[0]}" 2>/dev/null) || self=${BASH_SOURCE[0]} # It may have been called by a link.
ZOOBINDIR=$(CDPATH='' cd "$(dirname "$self")" && pwd -P)
self=$ZOOBINDIR/../libexec/zkEnv.sh
[ -f "$self" ] || self=$ZOOBINDIR/zkEnv.sh

# DoctorMain parses the arguments. This loop only finds out which environment files may run.
arguments=("$@")
live=false source_env=false env_dir='' target_dir=''
while [ $# -gt 0 ]; do
  case $1 in
    -config | --config) env_dir=$2 && shift ;;
    -config=* | --config=*) env_dir=${1#*=} ;;
    -client-configuration | --client-configuration) shift ;;
    -server | --server | -server=* | --server=*) live=true ;;
    -source-env | --source-env) source_env=true ;;
    -*) ;;
    *)
      if [ -d "$1" ]; then
        target_dir=$1
      elif [[ -e $1 || $1 == /* || $1 != *:* ]]; then
        target_dir=$(dirname "$1")
      else
        live=true
      fi
      ;;
  esac
  shift
done

if $live; then
  # The shell's own configuration, as in zkCli.sh.
  ZOOCFGDIR=${env_dir:-$ZOOCFGDIR}
elif $source_env; then
  ZOOCFGDIR=${env_dir:-$target_dir}
else
  # This directory has no environment files. Java reads those of the installation without running them.
  ZOOCFGDIR=$ZOOBINDIR
fi
caller_flags=$SERVER_JVMFLAGS caller_log_dir=$ZOO_LOG_DIR
# shellcheck source=bin/zkEnv.sh
. "$self" >&2
use_jars
# zkEnv.sh has set the default heap and log directory. They must not override the files that Java reads.
if $source_env; then
  export ZK_SERVER_HEAP ZOOPIDFILE ZOO_LOG_FORMAT ZOO_DATADIR_AUTOCREATE_DISABLE JMXDISABLE JMXPORT JMXAUTH
else
  SERVER_JVMFLAGS=$caller_flags ZOO_LOG_DIR=$caller_log_dir
fi
export SERVER_JVMFLAGS JVMFLAGS ZOOBINDIR ZOOKEEPER_PREFIX ZOO_LOG_DIR JAVA_HOME

# The server's flags must not apply here: they may take its whole heap, open its JMX port or overwrite its GC log.
# Java would also print these variables, with any passwords.
export SERVER_JAVA_TOOL_OPTIONS=$JAVA_TOOL_OPTIONS SERVER_JDK_JAVA_OPTIONS=$JDK_JAVA_OPTIONS SERVER__JAVA_OPTIONS=$_JAVA_OPTIONS
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
set -f # The flags are words, not patterns.
if $live; then
  find_client_flags
else
  find_tool_heap ''
  flags="-Xmn16m $tool_heap ${ZK_DOCTOR_HEAP:+-Xmx${ZK_DOCTOR_HEAP}m}"
fi
case $flags in
  *-XX:+Use*GC*) ;;
  *) flags="-XX:+UseSerialGC $flags" ;;
esac

# If memory runs out beside a server, Linux ends this process and not the server.
{ echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null
# shellcheck disable=SC2086
"$JAVA" -XX:TieredStopAtLevel=1 -XX:-UsePerfData $native_access -Dio.netty.jfr.enabled=false \
  -Dslf4j.internal.verbosity=WARN -Dslf4j.provider=io.paddock.client.cli.NoLog \
  -cp "$CLASSPATH" $flags io.paddock.server.doctor.DoctorMain "${arguments[@]}"
code=$?
trap - EXIT
case $code in
  10 | 11 | 12) exit $((code - 10)) ;;
esac
echo "Error: the check did not finish. It needs Java 17 or newer, and ran $JAVA." >&2
exit 2
