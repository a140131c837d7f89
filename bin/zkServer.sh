#!/usr/bin/env bash
# Starts, stops and questions the server. What it prints on standard output, and its exit codes, are what scripts around
# ZooKeeper expect; explanations go to standard error.

[ -n "${BASH_VERSION-}" ] || exec bash "$0" "$@" # For "sh zk....sh" where sh is another shell.

usage() {
  echo "Usage: $0 [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd} [<config file>]" >&2
}

set +eu # Whoever calls it may have exported SHELLOPTS.

self=$(readlink -f "${BASH_SOURCE[0]}" 2>/dev/null) || self=${BASH_SOURCE[0]} # It may have been called by a link.
ZOOBINDIR=$(CDPATH='' cd "$(dirname "$self")" && pwd -P)
self=$ZOOBINDIR/../libexec/zkEnv.sh
[ -f "$self" ] || self=$ZOOBINDIR/zkEnv.sh
# shellcheck source=bin/zkEnv.sh
. "$self"
# shellcheck source=bin/zkDefaults.sh
. "$ZOOBINDIR/zkDefaults.sh"

# How long to wait, in seconds, until the server serves.
start_wait=${ZOO_START_WAIT:-60}

# An agent that begins before the server does finds ZooKeeper's MBeans, too. Without one the server sets it itself.
jmx_beans=-Djavax.management.builder.initial=io.paddock.server.admin.jmx.OnDemandBuilder

# say LEVEL TEXT...: writes a line to standard error. In the foreground that is part of the server's log, and has its format.
say() {
  local level=$1 text
  shift
  if [ "$action" = start-foreground ] && [[ $ZOO_LOG_FORMAT == [Jj][Ss][Oo][Nn] ]]; then
    text=$(printf %s "$*" | LC_ALL=C tr '\001-\037' '[ *]' | LC_ALL=C sed 's/[\\"]/\\&/g')
    printf '{"timestamp":%s000,"level":"%s","loggerName":"zkServer.sh","formattedMessage":"%s"}\n' "$(date +%s)" "$level" "$text"
  else
    printf '%s\n' "$*"
  fi >&2
}

# Sets jmx, the options of the Java virtual machine, and says so.
find_jmx() {
  if [ -n "$JMXDISABLE" ] && [ "$JMXDISABLE" != false ]; then
    say INFO "JMX disabled by user request"
    jmx=()
    return
  fi
  say INFO "ZooKeeper JMX enabled by default"
  if [ -z "$JMXPORT" ]; then
    # Tools on this machine attach without any option; the agent would make each start slower, and open to other machines
    # unless JMXLOCALONLY is true.
    jmx=()
    if [ -n "$JMXLOCALONLY" ]; then
      jmx=("$jmx_beans" -Dcom.sun.management.jmxremote "-Dcom.sun.management.jmxremote.local.only=$JMXLOCALONLY")
    else
      case "$SERVER_JVMFLAGS $JVMFLAGS" in
        *-javaagent:* | *jmxremote*) jmx=("$jmx_beans") ;;
      esac
    fi
    return
  fi
  say INFO "ZooKeeper remote JMX Port set to $JMXPORT"
  say INFO "ZooKeeper remote JMX authenticate set to ${JMXAUTH:-false}"
  say INFO "ZooKeeper remote JMX ssl set to ${JMXSSL:-false}"
  say INFO "ZooKeeper remote JMX log4j set to ${JMXLOG4J:-true}"
  jmx=("$jmx_beans" -Dcom.sun.management.jmxremote "-Dcom.sun.management.jmxremote.port=$JMXPORT"
    "-Dcom.sun.management.jmxremote.authenticate=${JMXAUTH:-false}"
    "-Dcom.sun.management.jmxremote.ssl=${JMXSSL:-false}"
    "-Dzookeeper.jmx.log4j.disable=${JMXLOG4J:-true}")
  if [ -n "$JMXHOSTNAME" ]; then
    say INFO "ZooKeeper remote JMX Hostname set to $JMXHOSTNAME"
    jmx+=("-Djava.rmi.server.hostname=$JMXHOSTNAME")
  fi
}

# Exits if the action would start a server on the built-in defaults where they must not take effect. A server that already
# runs on them can still be stopped, and status still asks port 2181.
guard_defaults() {
  local text
  case $action in
    version) ;;
    stop | status)
      text=$(defaults_objection)
      [ -z "$text" ] || say WARN "Warning: no configuration was given, but $text. Pass --config, or set ZOOCFGDIR."
      ;;
    *)
      text=$(check_defaults) && return
      say ERROR "$text"
      fail_action
      ;;
  esac
}

# Sets config, empty for the built-in defaults, and from it data_dir, data_log_dir and pid_file.
find_config() {
  local pid_dir
  [ -z "$1" ] || ZOOCFG_IS_DEFAULT=false
  case $1 in
    '') config=$ZOOCFG ;;
    */*) config=$1 ;;
    *) config=$ZOOCFGDIR/$1 ;;
  esac
  # ZooKeeper's script looks for /NAME in ZOOCFGDIR, and for NAME in the working directory if ZOOCFGDIR ends with a slash.
  [[ -e $config || $1 != /* || $1 == /*/* || ! -f $ZOOCFGDIR$1 ]] || config=$ZOOCFGDIR$1
  [[ -e $config || $ZOOCFGDIR != */ || ! -f $1 ]] || config=$1
  if has_no_config; then
    guard_defaults
    say INFO "Using config: built-in defaults, because there is no $config"
    config=
    data_dir=$ZOO_EMBEDDED_DATADIR
    data_log_dir=$data_dir
    pid_dir=$data_dir
  else
    say INFO "Using config: $config"
    [ "$action" != version ] || return
    if [ ! -f "$config" ] || [ ! -r "$config" ]; then
      say ERROR "Error: the configuration file $config does not exist or cannot be read."
      exit 1
    fi
    if needs_config_values; then
      read_config "$config" || fail_action
    fi
    data_dir=$cfg_data_dir
    data_log_dir=$cfg_data_log_dir
    pid_dir=$cfg_pid_dir
  fi
  pid_file=$ZOOPIDFILE
  # Without a data directory the server refuses to start, so that there is nothing to write down.
  [ -n "$pid_file" ] || pid_file=${pid_dir:-$ZOO_LOG_DIR}/zookeeper_server.pid
}

# start-foreground avoids the extra JVM and lets the server create the data directories. That is too late for a JVM log,
# which may be in one of them. And a missing log or PID directory may be in one, which would get the usual mode as its parent.
needs_config_values() {
  [[ $action != stop && $action != status ]] || return 1 # ServerScript reads the file itself.
  [ "$action" != start-foreground ] || is_package_root || [ -n "$ZOO_DATADIR_AUTOCREATE_DISABLE" ] \
    || [ ! -d "$ZOO_LOG_DIR" ] || { [ -n "$ZOOPIDFILE" ] && [ ! -d "$(dirname "$ZOOPIDFILE")" ]; } \
    || jvm_log_folder_may_be_missing
}

# Reads -Xloggc:PATH and -Xlog:WHAT:[file=]PATH[:...]. A quoted path may contain spaces, so it counts as missing.
jvm_log_folder_may_be_missing() (
  set -f
  for flag in $SERVER_JVMFLAGS $JVMFLAGS $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS; do
    case $flag in
      *-Xlog*[\"\']* | [\"\']-Xlog*) exit 0 ;;
      -Xloggc:*/*) path=${flag#-Xloggc:} ;;
      -Xlog:*:*/*) path=${flag#-Xlog:*:} path=${path#file=} path=${path%%:*} ;;
      *) continue ;;
    esac
    [ -d "${path%/*}/" ] || exit 0
  done
  exit 1
)

fail_action() {
  [[ $action != start && $action != restart ]] || print_start_result "FAILED TO START"
  exit 1
}

# For operators who want a lost disk to be an error, not a new and empty database.
demand_directories() {
  autocreate=()
  [ -n "$ZOO_DATADIR_AUTOCREATE_DISABLE" ] || return
  if [ ! -d "$data_dir/version-2" ]; then
    echo "ZooKeeper data directory is missing at $data_dir fix the path or run initialize"
    exit 1
  fi
  if [ -n "$data_log_dir" ] && [ ! -d "$data_log_dir/version-2" ]; then
    echo "ZooKeeper txnlog directory is missing at $data_log_dir fix the path or run initialize"
    exit 1
  fi
  autocreate=(-Dzookeeper.datadir.autocreate=false)
}

# Sets heap_flags. Low limits on the free heap keep a server small. Java refuses a minimum above the maximum, so an
# operator's choice replaces both. A file of options could hold that choice.
find_heap_flags() {
  local free_percent_max=30 chosen="$SERVER_JVMFLAGS $JVMFLAGS $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS"
  heap_flags=()
  find_collector_flags
  case $chosen in
    *HeapFreeRatio* | *-XX:Flags=*) ;;
    *)
      [ -z "$free_percent_max" ] || names_options_file "$chosen" ||
        heap_flags+=(-XX:MinHeapFreeRatio=15 "-XX:MaxHeapFreeRatio=$free_percent_max")
      ;;
  esac
  # The C library keeps what the JIT compilers have freed. Where Java cannot ask for it, it would print a warning.
  case $chosen in
    *TrimNativeHeap* | *-Xlog:all*) ;;
    *) has_early_options_file || heap_flags+=(-XX:TrimNativeHeapInterval=10000 -Xlog:trimnative=off) ;;
  esac
}

# Lets a small heap start small, and keeps a large heap from causing long pauses (decision 0040). An operator's own choice
# wins. A file of options could hold any choice. Changes the caller's free_percent_max.
find_collector_flags() {
  local chosen=" $SERVER_JVMFLAGS $JVMFLAGS $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS" modes heap
  local others='Use(Serial|Parallel|Z|Shenandoah|Epsilon)GC|AggressiveHeap|-UseG1GC|-XX:Flags='
  local sizes='-Xm[sn]|(Initial|Min)HeapSize|InitialRAM|NewSize|OldSize|AlwaysPreTouch'
  if [[ $chosen =~ $others ]] || names_options_file "$chosen"; then
    return 0
  fi
  heap=$(server_heap_bytes)
  if ((heap < 2 << 30)); then
    if ((heap >= 128 << 20)) && [[ ! $chosen =~ $sizes ]]; then
      heap_flags=(-XX:InitialHeapSize=64m)
      # A busy server must keep what its heap has grown. G1 would otherwise shrink it after each marking, and soon mark again.
      free_percent_max=80
    fi
    return 0
  fi
  heap_flags=(-XX:+UseG1GC)
  free_percent_max=
  [[ $chosen =~ -Xmn|NewSize|NewRatio|MaxGCPause ]] || heap_flags+=(-XX:NewSize=16m -XX:MaxNewSize=128m -XX:MaxGCPauseMillis=20)
  read -r modes 2>/dev/null </sys/kernel/mm/transparent_hugepage/enabled
  [[ $modes != *'[madvise]'* || $chosen =~ LargePages|HugePages|HugeTLBFS ]] || heap_flags+=(-XX:+UseTransparentHugePages)
}

# The JVM reads these files of options before the command line, which would override a choice in them.
has_early_options_file() {
  local early="$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS"
  names_options_file "$early" || [[ "$early $SERVER_JVMFLAGS $JVMFLAGS $_JAVA_OPTIONS" == *-XX:Flags=* ]]
}

# Sets compiler_flags, which reduce the work of the JIT compiler (decision 0045). An operator's own file or inline command replaces them.
find_compiler_flags() {
  local file=$ZOO_LIB_DIR/compiler-commands.txt
  compiler_flags=()
  case "$SERVER_JVMFLAGS $JVMFLAGS $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS" in
    *-XX:CompileCommandFile=* | *-XX:CompileCommand=[Ii]nline*) ;;
    *) [ ! -r "$file" ] || has_early_options_file || compiler_flags=("-XX:CompileCommandFile=$file") ;;
  esac
}

# Sets crash_flags. The JVM's own file names contain the process ID, so a server that fails at every start would fill the disk.
# With fixed names, the JVM keeps the first heap dump and the last crash report. An operator's own choice wins.
# The names match the patterns with which operators collect the JVM's files. Process 1 has a fixed name anyway.
find_crash_flags() {
  local chosen=" $SERVER_JVMFLAGS $JVMFLAGS $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS ${container_flags[*]}"
  local existing=$ZOO_LOG_DIR report=hs_err_pid.log
  crash_flags=()
  ! has_early_options_file || return 0
  # If the JVM cannot write the report, it goes back to its own name. The log directory is created later.
  while [[ ! -e $existing && $existing == */* ]]; do existing=${existing%/*}; done
  [ ! -w "${existing:-/}" ] || report=$ZOO_LOG_DIR/$report
  [[ $$ == 1 || $chosen == *HeapDumpPath=* ]] || crash_flags+=(-XX:HeapDumpPath=java_pid.hprof)
  [[ $chosen == *ErrorFile=* ]] || crash_flags+=("-XX:ErrorFile=$report")
  # A crash of the compiler would add replay_pid<pid>.log.
  [[ $chosen == *ReplayData* ]] || crash_flags+=(-XX:-DumpReplayDataOnError)
}

# Sets command. The main class stays visible in it, because tools look for the process by that name.
find_command() {
  use_jars
  find_class_archive classes
  find_heap_flags
  find_compiler_flags
  find_crash_flags
  local name=zookeeper-$USER-server-$HOSTNAME
  out_file=$ZOO_LOG_DIR/$name.out
  log_file=${ZOO_LOG_FILE:-$name.log}
  # Process 1 of a container ignores its own kill -9, so there the JVM is told to exit. Elsewhere that exit code, 3, would tell
  # a supervisor not to restart the server. The JVM creates heap dumps with mode 600.
  local exit_flag=
  [ $$ != 1 ] || exit_flag=-XX:+ExitOnOutOfMemoryError
  command=("$JAVA" "${autocreate[@]}" "-Dzookeeper.log.dir=$ZOO_LOG_DIR"
    "-Dzookeeper.log.file=$log_file" ${ZOO_LOG_FORMAT:+"-Dpaddock.log.format=$ZOO_LOG_FORMAT"}
    -XX:+HeapDumpOnOutOfMemoryError "-XX:OnOutOfMemoryError=kill -9 %p" ${exit_flag:+"$exit_flag"} "${crash_flags[@]}"
    ${native_access:+"$native_access"} "${archive_flags[@]}" "${heap_flags[@]}" "${compiler_flags[@]}"
    "${container_flags[@]}" -cp "$CLASSPATH")
  # zkEnv.sh has resolved this link, so a reload must notice when it is switched.
  if [[ $ZOOCFG_IS_DEFAULT = true && -L $ZOOKEEPER_PREFIX/conf && $ZOOKEEPER_PREFIX/conf -ef ${config%/*} ]]; then
    command+=("-Dpaddock.start.confLink=$ZOOKEEPER_PREFIX/conf")
  fi
  set -f # The flags are words, not patterns.
  # shellcheck disable=SC2206
  command+=($SERVER_JVMFLAGS $JVMFLAGS)
  set +f
  main=("${jmx[@]}" org.apache.zookeeper.server.quorum.QuorumPeerMain)
  if [ -n "$config" ]; then
    main+=("$config")
  else
    main+=(--embedded "$data_dir")
  fi
}

say_where_data_is() {
  local address=127.0.0.1:2181
  [ -z "$config" ] || return
  [ -z "$PADDOCK_CONTAINER" ] || address="port 2181"
  say INFO "Data is in $data_dir, clients connect to $address." \
    "To configure: copy zoo_sample.cfg to zoo.cfg in $ZOOCFGDIR and edit it."
}

# is_disk_full FOLDER: less than 1 MB is free there.
is_disk_full() {
  [[ $(df -Pk "$1" 2>/dev/null) =~ \ ([0-9]+)\ +[0-9]+%\  ]] && [ "${BASH_REMATCH[1]}" -lt 1024 ]
}

# A full disk would take the empty file, and then lose what the server writes into it.
make_start_file() {
  if is_disk_full "$ZOO_LOG_DIR" && mktemp 2>/dev/null; then
    return
  fi
  mktemp "$ZOO_LOG_DIR/start.XXXXXX" 2>/dev/null || mktemp
}

print_start_result() {
  echo "Starting zookeeper ... $1"
}

start() {
  local pid
  read -r pid 2>/dev/null <"$pid_file"
  # Another program may have got that process ID since.
  if [ -n "$pid" ] && { [ -d "/proc/$pid" ] || kill -0 "$pid" 2>/dev/null; } && server_script run_helper running; then
    print_start_result "already running as process $pid."
    exit 1
  fi
  reserve_for_root file "$pid_file"
  make_folders
  # The output of the start before this one may be what somebody is looking for.
  [ ! -s "$out_file" ] || mv -f "$out_file" "$out_file.1"
  if ! { true >"$out_file"; } 2>/dev/null || ! report=$(make_start_file) || ! errors=$(make_start_file); then
    print_start_result "SERVER DID NOT START"
    echo "$ZOO_LOG_DIR cannot be written: change its permissions, or set ZOO_LOG_DIR." >&2
    exit 1
  fi
  trap 'rm -f "$report" "$errors"' EXIT
  if ! { true >"$pid_file"; } 2>/dev/null; then
    print_start_result "FAILED TO WRITE PID"
    echo "$pid_file cannot be written: change the permissions of its folder, or set ZOOPIDFILE.$(data_dir_advice)" >&2
    exit 1
  fi
  # Without appending, the server would continue at its old offset after logrotate's copytruncate.
  nohup "${command[@]}" "-Dpaddock.start.report=$report" "-Dpaddock.start.errors=$errors" \
    "${main[@]}" >>"$out_file" 2>&1 </dev/null &
  pid=$!
  printf '%s' "$pid" >"$pid_file" 2>/dev/null
  await_start "$pid" "$report"
  # On a full disk, the server has released a part of its reserve file by now.
  [ -s "$pid_file" ] || printf '%s' "$pid" >"$pid_file" 2>/dev/null \
    || echo "$pid_file cannot be written, because its disk is full. To stop the server, run: kill $pid" >&2
  if [ -s "$report" ] && ! is_memory_limited "$rehearsal_memory_min"; then
    # For the starts to come; whoever closes the terminal, or waits for the end of the output, does not wait for it.
    (trap '' HUP && make_class_archive io.paddock.server.runtime.rehearsal.Rehearsal) >/dev/null 2>&1 </dev/null &
  fi
}

# For a script that is about to become the server: makes the archive of classes some seconds later, if the server still runs.
# Not in a container, whose image should have one, nor within a limit of memory, which was not chosen for a second Java.
make_class_archive_later() {
  [ -n "$class_archive" ] && [ "${#archive_flags[@]}" -eq 0 ] && [ $$ -ne 1 ] && ! is_memory_limited || return 0
  # No child of the server, which would never wait for it; and nobody who waits for the end of the output waits for it.
  ( (sleep 3 && kill -0 $$ && make_class_archive io.paddock.server.runtime.rehearsal.Rehearsal) >/dev/null 2>&1 </dev/null &)
}

# They will hold znode data, so they deny other users; the umask decides for the group.
# Parents get the usual mode, and an existing folder keeps its mode.
make_data_folders() {
  # shellcheck disable=SC2174
  [ -z "$data_dir$data_log_dir" ] || mkdir -p -m =rwx,o= ${data_dir:+"$data_dir"} ${data_log_dir:+"$data_log_dir"}
}

# Prints a further line for an error message if this user cannot write the data directory.
data_dir_advice() {
  [[ -n $data_dir && ! (-d $data_dir && -w $data_dir) ]] || return 0
  printf '\nThis user cannot write the data directory %s. Create it for this user, or set dataDir in %s to another directory.' \
    "$data_dir" "${config:-$ZOOCFG}"
}

# Makes the folders that start writes to; the server makes what is below them.
make_folders() {
  local problem
  make_data_folders 2>/dev/null # The server reports a dataLogDir that cannot be created.
  if ! problem=$(mkdir -p ${data_dir:+"$data_dir"} "$(dirname "$pid_file")" 2>&1); then
    print_start_result "FAILED TO WRITE PID"
    problem+=$(data_dir_advice)
  elif ! problem=$(mkdir -p "$ZOO_LOG_DIR" 2>&1); then
    print_start_result "SERVER DID NOT START"
  else
    return
  fi
  printf '%s\n' "$problem" >&2
  exit 1
}

# The same for whoever runs the command without this script to watch it, and may never write there: no reason for a word.
offer_folders() {
  make_data_folders 2>/dev/null
  mkdir -p "$ZOO_LOG_DIR" "$(dirname "$pid_file")" 2>/dev/null
}

# await_start PID REPORT: until the server has written its report, or has ended.
await_start() {
  local code console loader progress end=$((SECONDS + start_wait))
  [ ! -t 1 ] || printf 'Starting zookeeper ... '
  while [ ! -s "$2" ] && [ "$SECONDS" -lt "$end" ] && kill -0 "$1" 2>/dev/null; do
    sleep 0.05
  done
  [ ! -t 1 ] || printf '\r'
  if [ -s "$2" ]; then
    # Before the result, which scripts expect in the last line even where both streams are merged.
    { read -r _ && read -r console; } <"$2"
    [ -z "$console" ] || echo "The console is at $console" >&2
    print_start_result STARTED
  elif kill -0 "$1" 2>/dev/null; then
    print_start_result STARTED
    echo "Process $1 is running but not serving after $start_wait s. It may be loading a large database; see $out_file" >&2
    read -r loader progress 2>/dev/null <"$data_dir/paddock.loading"
    [ "$loader" != "$1" ] || echo "Process $1 is starting. $progress" >&2
  else
    wait "$1"
    code=$?
    print_start_result "FAILED TO START"
    rm -f "$pid_file"
    say_why "$code"
    exit 1
  fi
}

# say_why CODE: prints the errors that the server recorded, or else the end of its output, and where to read more.
say_why() {
  local places=$out_file
  if [ -s "$errors" ]; then
    cat "$errors" >&2
  elif is_disk_full "$ZOO_LOG_DIR"; then
    explain_java_failure "$(tail -n 20 "$out_file")"
    echo "The disk of $ZOO_LOG_DIR is full, so the reason may be missing here. Run $0 start-foreground to see it." >&2
  else
    explain_java_failure "$(tail -n 20 "$out_file")"
  fi
  if [ "$ZOO_LOG_DIR/$log_file" -nt "$report" ] && ! grep -q -e ' - ERROR ' -e '"level":"ERROR"' "$out_file"; then
    places="$places and $ZOO_LOG_DIR/$log_file" # logback.xml sends the log there instead.
  fi
  echo "The server exited with exit code $1. Its full output is in $places" >&2
}

# server_script RUNNER ACTION [FAILURE]: prints what the class ServerScript returns, or FAILURE. Fails if the action has failed.
# Scripts read the last line, also where both streams are merged. So the details for operators come before the result.
server_script() {
  local java_intro='' java_details='' java_result=$3 java_succeeded=false
  ask_java java "$1" io.paddock.server.command.local.ServerScript "$2" "$config" "$ZOOPIDFILE" "$ZOO_EMBEDDED_DATADIR" \
    "$ZOOCFG_IS_DEFAULT" "$ZOO_STOP_WAIT" \
    || [ "$2" != stop ] || echo "To stop the server without Java, kill the process in ${ZOOPIDFILE:-zookeeper_server.pid in its dataDir}." >&2
  printf %s "$java_intro"
  printf %s "$java_details" >&2
  [ -z "$java_result" ] || printf '%s\n' "$java_result"
  [ "$java_succeeded" = true ]
}

run_status_probe() {
  run_probe "$CLIENT_JVMFLAGS" "$@"
}

stop() {
  printf 'Stopping zookeeper ... '
  server_script run_helper stop FAILED || exit 1
}

case $1 in
  start | start-foreground | stop | version | restart | status | print-cmd) ;;
  *)
    usage
    exit 0
    ;;
esac

action=$1
find_jmx
find_config "$2"
case $action in
  start | start-foreground | restart) require_root_only_data "$config" ;;
  stop) require_root_only "$config" ;;
esac
case $action in
  start | start-foreground | restart | print-cmd)
    container_flags=()
    if [ -n "$PADDOCK_CONTAINER" ]; then
      # shellcheck source=deploy/container/jvm.sh
      . "$ZOOKEEPER_PREFIX/deploy/container/jvm.sh"
      find_container_flags ''
    fi
    warning=$(heap_warning SERVER "$chosen_server_heap")
    [ -z "$warning" ] || say WARN "$warning"
    demand_directories
    find_command
    record_config "$config"
    ;;
esac

case $action in
  start)
    say_where_data_is
    start
    ;;
  start-foreground)
    refuse_old_java
    say_where_data_is
    offer_folders
    make_class_archive_later
    command+=(-Dpaddock.start.privateData=true)
    [ -n "$ZOO_NOEXEC" ] || exec "${command[@]}" "${main[@]}"
    "${command[@]}" "${main[@]}"
    ;;
  print-cmd)
    (require_root_only_data "$config" 2>/dev/null && offer_folders)
    printf '%q ' "${command[@]}" "${main[@]}"
    printf '> %q 2>&1 < /dev/null\n' "$out_file"
    ;;
  stop)
    stop
    ;;
  restart)
    [ ! -e "$pid_file" ] || require_root_only "$pid_file" # Refuse before the server stops.
    stop
    say_where_data_is
    start
    ;;
  status)
    server_script run_status_probe status "Error contacting service. It is probably not running."
    ;;
  version)
    run_probe '' io.paddock.server.admin.Version
    ;;
esac
