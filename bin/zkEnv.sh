# shellcheck shell=bash disable=SC2034 # The scripts that source this file use its variables.
# What all programs in this folder share: where things are, which Java, with what memory. Sourced by them, after they have
# set ZOOBINDIR; removes "--config <folder>" from their arguments.
#
# Scripts of users source it too, for what ZooKeeper's sets: JAVA, CLASSPATH, LIBPATH, ZOOCFGDIR, ZOOCFG (a path),
# ZOO_LOG_DIR, ZK_SERVER_HEAP, ZK_CLIENT_HEAP, and for their children SERVER_JVMFLAGS and CLIENT_JVMFLAGS.
#
# Kept to tools that every system has, and to what bash 3.2 (macOS) knows, also when it is called sh. So in all scripts here
# there is no <(...), no ":" with a redirection that may fail, since that ends an sh, and no here-document for a server or a
# question to it, since old ones need a folder to write to.

# Whoever sources this may have set -eu: neither this file nor those of the configuration folder are written for it.
zk_env_options=$-
set +efu

# True if nobody chose a configuration: then a server may run on its built-in defaults.
ZOOCFG_IS_DEFAULT=true

if [ "$1" = --config ] && [ $# -gt 1 ]; then
  ZOOCFGDIR=$2 ZOOCFG_IS_DEFAULT=false
  shift 2
fi

ZOOBINDIR=${ZOOBINDIR:-$(dirname "${BASH_SOURCE[0]}")}
ZOOKEEPER_PREFIX=$(CDPATH='' cd "$ZOOBINDIR/.." && pwd -P)

# The next two functions read zookeeper-env.sh and java.env. Those files choose the JVM, so Java cannot read them.

# is_from_elsewhere FILE: it has a byte order mark, the carriage returns of Windows or of old Macs, or is UTF-16.
is_from_elsewhere() {
  local LC_ALL=C text
  [ -r "$1" ] || return 1
  # read succeeds only at a NUL, which text in UTF-16 has.
  IFS= read -r -d '' text <"$1" || [[ $text == *$'\r'* || $text == $'\xef\xbb\xbf'* ]]
}

# text_of FILE: its text as if it had been saved on this system. Fails if it cannot be decoded.
text_of() (
  export LC_ALL=C
  # read stops after two bytes, or at a NUL.
  if IFS= read -r -n 2 -d '' start <"$1" && [ "${#start}" -lt 2 ]; then
    echo "Error: $1 has a NUL byte at its start, as in UTF-16 without a byte order mark. Add the mark, or save it as UTF-8." >&2
    exit 1
  elif [ "$start" != $'\xff\xfe' ] && [ "$start" != $'\xfe\xff' ]; then
    cat "$1"
  elif ! iconv -f UTF-16 -t UTF-8 "$1" 2>/dev/null; then
    echo "Error: $1 is saved as UTF-16, which cannot be read here. Save it as UTF-8." >&2
    exit 1
  fi | sed -e $'1s/^\xef\xbb\xbf//' -e $'s/\r$//' | tr '\r' '\n'
  exit "${PIPESTATUS[0]}"
)

[ -z "$ZOOCFGDIR$ZOOCFG" ] || ZOOCFG_IS_DEFAULT=false

if [ -z "$ZOOCFGDIR" ]; then
  ZOOCFGDIR=$ZOOKEEPER_PREFIX/conf
  [ -d "$ZOOCFGDIR" ] || [ -L "$ZOOCFGDIR" ] || ZOOCFGDIR=$ZOOKEEPER_PREFIX/etc/zookeeper
  # The server writes this path into zoo.cfg, so it must not lead through a release that an upgrade replaces.
  [ ! -L "$ZOOCFGDIR" ] || ZOOCFGDIR=$(cd "$ZOOCFGDIR" 2>/dev/null && pwd -P || echo "$ZOOCFGDIR")
fi

# The Debian package gives conf, logs and the data to the user paddock. Root must not run code from there, or write there.
is_package_root() {
  [ "$EUID" = 0 ] && [ "$ZOOKEEPER_PREFIX" = /usr/share/paddock ] && [ -e "$ZOOKEEPER_PREFIX/bin/zkRoot.sh" ]
}

default_conf_dir=$ZOOKEEPER_PREFIX/conf default_log_dir=$ZOOKEEPER_PREFIX/logs
if is_package_root; then
  # shellcheck source=server/src/deb/zkRoot.sh
  . "$ZOOKEEPER_PREFIX/bin/zkRoot.sh" || exit 1 # Only the package has this file.
elif [ "$EUID" = 0 ] && [ "$ZOOKEEPER_PREFIX" = /usr/share/paddock ] && [ -d "$ZOOCFGDIR" ] && [ ! -O "$ZOOCFGDIR" ]; then
  # shellcheck disable=SC2012 # GNU's and BSD's stat have different options.
  zk_env_owner=$(ls -ldL "$ZOOCFGDIR" | { read -r _ _ owner _ && echo "$owner"; }) # An archive in the package's place gets only this check.
  echo "Error: root must not run this command, because $zk_env_owner can change $ZOOCFGDIR. Prefix it with: sudo -u $zk_env_owner" >&2
  exit 1
else
  require_root_only() { :; }
  require_root_only_conf() { :; }
  require_root_only_data() { :; }
  reserve_for_root() { :; }
fi

require_root_only_conf "$ZOOCFGDIR"
zk_env_config=$ZOOCFGDIR/zoo.cfg
for zk_env_file in zookeeper-env.sh java.env; do
  zk_env_file=$ZOOCFGDIR/$zk_env_file
  if [ ! -f "$zk_env_file" ]; then
    true
  elif is_from_elsewhere "$zk_env_file"; then
    zk_env_text=$(text_of "$zk_env_file") || exit 1
    eval "$zk_env_text"
  else
    # shellcheck source=/dev/null
    . "$zk_env_file"
  fi
  [ "$ZOOCFGDIR" = "${zk_env_file%/*}" ] || require_root_only_conf "$ZOOCFGDIR"
  # The second file may use the path, and may name another file.
  ZOOCFG=${ZOOCFG:-zoo.cfg}
  # ZooKeeper's scripts also take a path such as ../other/zoo.cfg relative to ZOOCFGDIR.
  [[ $ZOOCFG == */* && (-e $ZOOCFG || ! -f $ZOOCFGDIR/$ZOOCFG) ]] || ZOOCFG=$ZOOCFGDIR/$ZOOCFG
done
set +efu # They may have chosen, too.
[ "$ZOOCFG" = "$zk_env_config" ] || ZOOCFG_IS_DEFAULT=false
# A container's entry point writes its zoo.cfg there if the configuration directory is read-only.
zk_env_config=${TMPDIR:-/tmp}/paddock-conf/zoo.cfg
if [ -n "$PADDOCK_CONTAINER" ] && [ "$ZOOCFG" = "$ZOO_CONF_DIR/zoo.cfg" ] && [ ! -e "$ZOOCFG" ] && [ -f "$zk_env_config" ]; then
  ZOOCFG=$zk_env_config
fi
ZOO_LOG_DIR=${ZOO_LOG_DIR:-$default_log_dir}
reserve_for_root directory "$ZOO_LOG_DIR"

# Where a server without a configuration keeps its data.
ZOO_EMBEDDED_DATADIR=$ZOOKEEPER_PREFIX/data

if [ -n "$JAVA_HOME" ] && [ -x "$JAVA_HOME/bin/java" ]; then
  JAVA=$JAVA_HOME/bin/java
elif JAVA=$(command -v java); then
  :
else
  echo "Error: JAVA_HOME is not set and java could not be found in PATH." >&2
  exit 1
fi
service_only=true require_root_only "$JAVA"

# What Java this is stands in a file beside it; asking Java itself would take a start.
find_java_version() {
  local line
  java_home=$(readlink -f "$JAVA" 2>/dev/null || printf '%s' "$JAVA")
  java_home=${java_home%/*}/..
  # On macOS, /usr/bin/java only launches the JDK that this program names.
  [ ! -x "$java_home/libexec/java_home" ] || java_home=$("$java_home/libexec/java_home" 2>/dev/null)
  java_version=
  java_build=
  java_vendor=
  [ -r "$java_home/release" ] || return
  while IFS= read -r line; do
    case $line in
      JAVA_VERSION=*) java_version=${line#*=} ;;
      JAVA_RUNTIME_VERSION=*) java_build=${line#*=} ;;
      IMPLEMENTOR=*) java_vendor=${line#*=} ;;
    esac
  done <"$java_home/release"
}
find_java_version

# False if the version is unknown.
is_java_too_old() {
  [[ $java_version =~ ^\"([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -lt 25 ]
}

refuse_old_java() {
  is_java_too_old || return 0
  echo "Error: Paddock needs Java 25 or newer, and $JAVA is older. Set JAVA_HOME to a newer one." >&2
  exit 1
}

# Netty loads a native library, of which Java would warn. A much older Java would refuse this flag instead of the class files' version.
native_access=--enable-native-access=ALL-UNNAMED
! is_java_too_old || native_access=

chosen_server_heap=$ZK_SERVER_HEAP chosen_client_heap=$ZK_CLIENT_HEAP
ZK_SERVER_HEAP=${ZK_SERVER_HEAP:-1000}
ZK_CLIENT_HEAP=${ZK_CLIENT_HEAP:-256}
export SERVER_JVMFLAGS="-Xmx${ZK_SERVER_HEAP}m $SERVER_JVMFLAGS${PADDOCK_CONTAINER_FLAGS:+ $PADDOCK_CONTAINER_FLAGS}"
export CLIENT_JVMFLAGS="-Xmx${ZK_CLIENT_HEAP}m $CLIENT_JVMFLAGS"

# bytes_of FLAG: sets bytes to the size in -Xmx or -XX:MaxHeapSize=, or to the flag itself if Java would reject it.
bytes_of() {
  bytes=$1
  [[ $1 =~ [x=]([0-9]+)([kKmMgGtT]?)$ ]] || return 0
  bytes=$((10#${BASH_REMATCH[1]}))
  case ${BASH_REMATCH[2]} in
    [kK]) bytes=$((bytes << 10)) ;;
    [mM]) bytes=$((bytes << 20)) ;;
    [gG]) bytes=$((bytes << 30)) ;;
    [tT]) bytes=$((bytes << 40)) ;;
  esac
}

# Prints the size of the server's heap, or 0 if Java will reject it. Java takes the last -Xmx.
server_heap_bytes() (
  set -f
  for flag in $SERVER_JVMFLAGS $JVMFLAGS $_JAVA_OPTIONS; do
    [[ $flag != -Xmx* && $flag != -XX:MaxHeapSize=* ]] || bytes_of "$flag"
  done
  [[ $bytes =~ ^[0-9]+$ ]] && echo "$bytes" || echo 0
)

# locate_flag FLAG VARIABLE: prints where the flag is set, with the environment file if one has it.
locate_flag() {
  local file files=''
  for file in "$ZOOCFGDIR/zookeeper-env.sh" "$ZOOCFGDIR/java.env"; do
    ! { [ -r "$file" ] && text_of "$file" | grep -v '^[[:space:]]*#' | grep -qF -e "$1"; } || files=" ($file)"
  done
  printf %s "$1 in $2$files"
}

# heap_warning SERVER|CLIENT CHOSEN: prints a warning if a setting of the heap has no effect. CHOSEN is the value of
# ZK_..._HEAP, empty if it was not set. Java takes the last -Xmx, and any -Xmx beats a percentage. ZooKeeper's scripts pass
# the flags in the same order, so a migrated server keeps its heap.
heap_warning() (
  set -f
  winner='' winner_variable='' loser='' loser_variable=''
  for variable in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS "$1_JVMFLAGS" JVMFLAGS _JAVA_OPTIONS; do
    for flag in ${!variable}; do
      case $variable:$flag in
        *:-XX:MaxRAMPercentage=* | J*_OPTIONS:-Xmx* | J*_OPTIONS:-XX:MaxHeapSize=*) loser=$flag loser_variable=$variable ;;
        *:-Xmx* | *:-XX:MaxHeapSize=*) winner=$flag winner_variable=$variable ;;
      esac
    done
  done
  bytes_of "$winner"
  heap=$bytes
  if [ -n "$2" ] && bytes_of "-Xmx$2m" && [ "$bytes" != "$heap" ]; then
    printf '%s\n' "Warning: ZK_$1_HEAP=$2 has no effect, because $(locate_flag "$winner" "$winner_variable") overrides it. Remove one of them."
  elif [ -n "$loser" ] && bytes_of "$loser" && [ "$bytes" != "$heap" ] && [ "$1" = SERVER ]; then
    printf '%s\n' "Warning: $(locate_flag "$loser" "$loser_variable") has no effect, because the script passes $winner. Use ZK_SERVER_HEAP."
  fi
)

# The folder of the jars: lib of an installation, or what the build leaves in a clone.
if [ -d "$ZOOKEEPER_PREFIX/lib" ]; then
  ZOO_LIB_DIR=$ZOOKEEPER_PREFIX/lib
elif [ -d "$ZOOKEEPER_PREFIX/share/zookeeper" ]; then
  ZOO_LIB_DIR=$ZOOKEEPER_PREFIX/share/zookeeper
else
  ZOO_LIB_DIR=$ZOOKEEPER_PREFIX/server/target/paddock/lib
fi

# Sets CLASSPATH; LIBPATH, the jars of it that are ours; and jars, the same as a part of a class path.
find_class_path() {
  local folders=$ZOOCFGDIR jar
  LIBPATH=("$ZOO_LIB_DIR"/*.jar)
  jars=
  # Java opens one jar after another until it finds a resource. The server's jar has the version, so it comes first.
  for jar in "${LIBPATH[@]}"; do
    case ${jar##*/} in
      paddock-server-*) jars=$jar${jars:+:$jars} ;;
      *) jars=${jars:+$jars:}$jar ;;
    esac
  done
  # The jars, in which no configuration is, come first: the archive of their classes is made without any folder, and Java
  # reads it where the class path begins with the one that it was made with.
  # A folder with only a zoo.cfg gets the logging of the installation. Logback warns if it finds two logback.xml.
  [ "$ZOOCFGDIR" = "$ZOOKEEPER_PREFIX/conf" ] || [ -f "$ZOOCFGDIR/logback.xml" ] || folders=$folders:$default_conf_dir
  CLASSPATH=$jars:$folders${CLASSPATH:+:$CLASSPATH}
}

# Programs call it before they run Java: in a clone that was never built it builds, and only then finds the class path.
use_jars() {
  [ ! -d "$ZOO_LIB_DIR" ] || return 0
  if [ ! -f "$ZOOKEEPER_PREFIX/pom.xml" ]; then
    echo "Error: there is no folder $ZOOKEEPER_PREFIX/lib with the jars of the server." >&2
    exit 1
  fi
  # shellcheck source=.mvn/first-build.sh
  . "$ZOOKEEPER_PREFIX/.mvn/first-build.sh" && build_clone </dev/null || exit 1
  find_class_path
}

# take_values PREFIX OUTPUT: sets the variable PREFIX_NAME for each line "paddock:NAME=VALUE" (see the class ScriptValues).
# It skips empty values, for which the printf of bash 3.2 would assign its previous output.
take_values() {
  local LC_ALL=C line rest=$2$'\n'
  while [ -n "$rest" ]; do
    line=${rest%%$'\n'*}
    rest=${rest#*$'\n'}
    if [[ $line =~ ^paddock:([a-z_]+)=(.+)$ ]]; then
      printf -v "$1_${BASH_REMATCH[1]}" %b "${BASH_REMATCH[2]}"
    fi
  done
}

# explain_java_failure OUTPUT
explain_java_failure() {
  case $1 in
    *UnsupportedClassVersionError*) echo "Paddock needs Java 25 or newer, and $JAVA is older." ;;
    *) printf '%s\n' "$1" ;;
  esac
} >&2

# In the C locale, as under cron, or in one that is not installed, Java would lose the characters of a path that are not ASCII.
use_utf_8() {
  local letter=$'\xc3\xbc'
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
    C | POSIX | *[Uu][Tt][Ff]*) [ "${#letter}" = 1 ] || export LC_ALL=C.UTF-8 ;;
  esac
} 2>/dev/null

# run_helper CLASS ARGUMENT...: becomes a small JVM. The server's options, such as an agent with a port, could keep it from starting.
run_helper() {
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  exec "$JAVA" "-Dzookeeper.log.dir=$ZOO_LOG_DIR" -Xmx32m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -cp "$jars" "$@"
}

# ask_java PREFIX COMMAND...: runs a Java program, and takes the values that it prints. Fails if Java cannot run.
ask_java() {
  local output
  use_jars
  if ! output=$(use_utf_8; "${@:2}" 2>&1); then
    explain_java_failure "${output:-Error: $JAVA failed without a message.}"
    return 1
  fi
  take_values "$1" "$output"
}

# read_config FILE: sets the cfg_ variables from a zoo.cfg, through the server's parser.
read_config() {
  cfg_data_dir='' cfg_data_log_dir='' cfg_pid_dir='' cfg_member=false cfg_port='' cfg_address='' cfg_ssl=''
  ask_java cfg run_helper io.paddock.server.runtime.scripts.ConfigQuery <"$1"
}

# True if nobody chose a configuration and there is none. A broken link or an unreadable directory may hide one.
has_no_config() {
  $ZOOCFG_IS_DEFAULT && [ ! -e "$ZOOCFG" ] && [ ! -L "$ZOOCFG" ] \
    && { [ -x "$ZOOCFGDIR" ] || { [ ! -e "$ZOOCFGDIR" ] && [ ! -L "$ZOOCFGDIR" ]; }; }
}

# find_memory [ROOT]: sets memory_total and memory_free for this process, in kB, and memory_limited, which is true if the total is
# a control group's limit. Fails without Linux's /proc. Tests pass a ROOT with their own /proc and /sys.
find_memory() {
  local controllers group top file key limit used
  memory_limited=false memory_guessed=false
  memory_total=$(sed -n 's/^MemTotal: *\([0-9]*\) kB/\1/p' "$1/proc/meminfo" 2>/dev/null)
  memory_free=$(sed -n 's/^MemAvailable: *\([0-9]*\) kB/\1/p' "$1/proc/meminfo" 2>/dev/null)
  [ -n "$memory_total" ] && [ -n "$memory_free" ] || return 1
  [ -r "$1/proc/self/cgroup" ] || return 0
  # A container or a service manager may limit this process's control group, or any group above it.
  while IFS=: read -r _ controllers group; do
    case ,$controllers, in
      ,,) top=$1/sys/fs/cgroup file=memory.max key=anon ;;
      *,memory,*) top=$1/sys/fs/cgroup/memory file=memory.limit_in_bytes key=total_rss ;;
      *) continue ;;
    esac
    group=${group%/}/
    while [[ $group == */* ]]; do
      group=${group%/*}
      read -r limit 2>/dev/null <"$top$group/$file" || continue
      [[ $limit =~ ^[0-9]{1,18}$ ]] || continue # Without a limit, the file has "max" or 19 digits.
      used=$(sed -n "s/^$key //p" "$top$group/memory.stat" 2>/dev/null)
      [ -n "$used" ] || memory_guessed=true
      used=$((${used:-$limit} / 1024)) limit=$((limit / 1024))
      ((limit / 1024 > memory_total / 1024)) || memory_limited=true # MemTotal may be this limit, rounded.
      memory_total=$((limit < memory_total ? limit : memory_total))
      memory_free=$((limit - used < memory_free ? limit - used : memory_free))
    done
  done <"$1/proc/self/cgroup"
  return 0
}

# is_memory_limited [BYTES]: true if a container or a service manager limits the memory of this process, to less than so much.
is_memory_limited() {
  find_memory '' && $memory_limited && { [ $# -eq 0 ] || ((memory_total * 1024 < $1)); }
}

# Below this limit, a second Java that runs a server to make an archive could get the first one killed.
rehearsal_memory_min=$((2 << 30))

# find_spare_memory FLAGS [ROOT]: sets spare_mb to three quarters of the free memory, which a program may take beside a server.
# Fails if the flags size the heap, or if the memory is unknown.
find_spare_memory() {
  case $1 in
    *-Xm[xsn]* | *HeapSize=* | *NewSize=* | *RAM* | *OptionsFile=* | @* | *" @"*) return 1 ;;
  esac
  find_memory "$2" && [ "$memory_guessed" != true ] && spare_mb=$((memory_free * 3 / 4 / 1024))
}

# fit_client_heap [ROOT]: lowers the default heap in CLIENT_JVMFLAGS until the JVM fits into the spare memory. yield_memory is not
# enough, because Kubernetes kills all processes of a container that runs out of memory.
fit_client_heap() {
  local flags=${CLIENT_JVMFLAGS#* } outside_heap_mb=64 heap_mb_min=32 heap
  [ -z "$chosen_client_heap" ] && find_spare_memory "$flags" "$1" || return 0
  heap=$((spare_mb - outside_heap_mb))
  ((heap >= ZK_CLIENT_HEAP)) || CLIENT_JVMFLAGS="-Xmx$((heap > heap_mb_min ? heap : heap_mb_min))m $flags"
}

# find_tool_heap FLAGS [ROOT]: sets tool_heap to an -Xmx for a program that loads a tree: three quarters of the free memory. Java's
# default, a quarter of all memory, can be less than the server's tree. It stays empty if that default is larger, if the flags
# size the heap, or if the memory is unknown.
find_tool_heap() {
  tool_heap=
  find_spare_memory "$1 $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS" "$2" || return 0
  # On a tiny machine, Java's default is up to half of the memory.
  ((3 * memory_free <= memory_total || memory_free < 256 * 1024)) && return 0
  local megabytes=$spare_mb archive_limit=31000
  # Java uses no CDS archive with a heap of about 32 GB or more, so only a server that large justifies one.
  ((megabytes <= archive_limit)) || (($(server_heap_bytes) >> 20 > archive_limit)) || megabytes=$archive_limit
  tool_heap=-Xmx${megabytes}m
}

# is_server_flag KIND FLAG: true if a program of that kind must not get this flag of the server. Each kind also loses the flags
# of the kinds above it.
#   any     JMX and the agents that export it, because the server holds their ports. This also applies to CLIENT_JVMFLAGS.
#   tool    An AOT cache, which the program could overwrite.
#   client  The initial heap, which may exceed the client's maximum or the free memory. A debugger's port. A JVM log that the
#           client cannot create: Java would fail, or rotate the server's log.
#   probe   All other tuning, agents and files of options. Properties and modules stay, because TLS may need them.
is_server_flag() {
  local flag=${2//[\"\']/} path
  case ${flag%%=*} in -Dcom.sun.management.* | -javaagent:*jmx* | -javaagent:*jolokia*) return 0 ;; esac
  [ "$1" != any ] || return 1
  [[ $flag != -XX:AOT* ]] || return 0
  [ "$1" != tool ] || return 1
  case $flag in
    -XX:G1HeapRegionSize=*) ;;
    -Xm[sn]* | -XX:InitialHeapSize=* | -XX:MinHeapSize=* | -XX:SoftMaxHeapSize=* | -XX:InitialRAM* | -XX:*NewSize=* | -XX:OldSize=*) ;;
    -XX:+AlwaysPreTouch | -XX:+UseLargePages | -XX:+UseHugeTLBFS | -XX:+AggressiveHeap | -agentlib:jdwp* | -Xrunjdwp*) ;;
    -Xloggc:* | -Xlog:*:*)
      path=${flag#-Xloggc:} path=${path#-Xlog:*:} path=${path#file=} path=${path%%:*}
      [[ $path == */* ]] || path=./$path
      if [[ $path =~ ^[.]/(stdout|stderr)?$ ]]; then [ "$1" = probe ]; else [[ -e $path || ! -w ${path%/*}/ ]]; fi
      ;;
    # Any JVM on this host may need these to start: beside an obsolete flag, on some CPUs and kernels, or under ulimit -v.
    -XX:+IgnoreUnrecognizedVMOptions | -XX:UseSVE=* | -XX:UseAVX=* | -XX:-UseContainerSupport | -XX:-UsePerfData) false ;;
    -XX:CompressedClassSpaceSize=* | -XX:ReservedCodeCacheSize=* | -Xbootclasspath*) false ;;
    -X* | -agent* | -javaagent:* | -verbose* | @*) [ "$1" = probe ] ;;
    *) false ;;
  esac
}

# remove_server_flags KIND VARIABLE...: Java honors quotes in its own variables. The scripts split the others at white space.
remove_server_flags() {
  local LC_ALL=C name word rest kept match
  for name in "${@:2}"; do
    word='[^[:space:]]'
    [[ $name != *_OPTIONS ]] || word="[^[:space:]\"']|\"[^\"]*\"|'[^']*'"
    word="^[[:space:]]*(($word)+)" rest=${!name} kept=''
    while [[ $rest =~ $word ]]; do
      match=${BASH_REMATCH[0]} rest=${rest:${#BASH_REMATCH[0]}}
      is_server_flag "$1" "${BASH_REMATCH[1]}" || kept+=$match
    done
    [ "$kept$rest" = "${!name}" ] || printf -v "$name" '%s ' "$kept$rest"
  done
}

# flags_matching PATTERN FLAGS
flags_matching() (
  set -f
  for flag in $2; do [[ ! $flag =~ $1 ]] || printf '%s ' "$flag"; done
)

# run_java CLIENT_FLAGS SERVER_FLAGS CLASS ARGUMENT...: becomes any program but the server. The flags override java_options.
# See is_server_flag for java_kind.
java_options=() java_collector=-XX:+UseSerialGC java_kind=client
run_java() {
  local own=$1 shared=$2 stream terminals='' server="$SERVER_JVMFLAGS $JVMFLAGS $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS"
  use_jars
  # Java does not start if it cannot write a log that the flags ask for.
  [[ "$own $shared" != *"$ZOO_LOG_DIR"* ]] || mkdir -p "$ZOO_LOG_DIR" 2>/dev/null
  # A client may have a JMX port of its own.
  [[ $own =~ jmxremote[.]port=[0-9]+ && "$server jmxremote.port=$JMXPORT " != *"${BASH_REMATCH[0]}"[!0-9]* ]] || remove_server_flags any own
  remove_server_flags "$java_kind" shared JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  # Nor does it start with two collectors. A file of options may name one.
  case " $own $shared $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS" in
    *-XX:+Use*GC* | *AggressiveHeap* | *" @"* | *OptionsFile=* | *-XX:Flags=*) java_collector= ;;
  esac
  refuse_old_java
  # Java cannot tell which of its streams are terminals.
  for stream in 0 1 2; do [ ! -t "$stream" ] || terminals+=$stream; done
  set -f
  # Logback prints its status to standard output if logback.xml has debug="true" or causes a warning, and scripts parse that
  # output. JVMFLAGS=-Dlogback.debug=true shows the status again. Netty's flight recorder events would take 0.1 s.
  # shellcheck disable=SC2086 # The flags are words, not patterns.
  exec "$JAVA" "-Dzookeeper.log.dir=$ZOO_LOG_DIR" -Dpaddock.{shell,toolkit}.terminals="$terminals" -Dio.netty.jfr.enabled=false \
    -Dlogback.statusListenerClass=ch.qos.logback.core.status.NopStatusListener -Dlogback.debug=false \
    $java_collector -XX:-UsePerfData $native_access "${java_options[@]}" -cp "$CLASSPATH" $own $shared "${@:3}"
}

# Chooses the flags for a program that usually exits within a second.
expect_short_run() {
  java_collector=-XX:+UseG1GC # Only with G1 does Java take its modules ready-made from its archive.
  java_options+=(-XX:CompileThresholdScaling=3) # A higher value saves little more, and slows down the walk of a subtree.
}

# run_client CLASS ARGUMENT...: becomes a short program that connects to a server.
run_client() {
  local defaults=()
  fit_client_heap ''
  yield_memory
  # Later flags undo an initial heap in a file of options. A size of 0 lets Java choose.
  ! names_options_file "$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $JVMFLAGS" || defaults=(-Xms0 -XX:-AlwaysPreTouch)
  run_java "-XX:TieredStopAtLevel=1 $CLIENT_JVMFLAGS" "$JVMFLAGS" "${defaults[@]}" "$@"
}

# run_probe FLAGS CLASS ARGUMENT...: becomes a short program that must work whatever flags the server has. OptionsFilesMain sets
# the properties of the server's files of options, because a password must not move from there to a command line.
run_probe() {
  local own=$1 java_kind=probe
  shift
  if names_options_file "$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $JVMFLAGS $_JAVA_OPTIONS"; then
    PADDOCK_JAVA_OPTIONS="$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $(flags_matching '^(@|-XX:VMOptionsFile=)' "$JVMFLAGS") $_JAVA_OPTIONS"
    export PADDOCK_JAVA_OPTIONS
    set -- io.paddock.server.command.local.OptionsFilesMain "$@"
  fi
  yield_memory
  remove_server_flags client own # An initial heap may have relied on the -Xmx in JVMFLAGS.
  run_java "-XX:TieredStopAtLevel=1 $own" "$JVMFLAGS" "$@"
}

# names_options_file FLAGS
names_options_file() {
  local file="[[:space:]][\"']?(@|-XX:VMOptionsFile=)"
  [[ " $1" =~ $file ]]
}

# may_have_aot_option FLAGS: also looks into the files of options. The answer is yes for a file that it cannot read,
# such as a quoted path with spaces, and for a file that names another file.
may_have_aot_option() {
  local words flag path suspect='-XX:AOT|(^|[[:space:]])[+-]?AOT|-XX:(VMOptionsFile|Flags)='
  [[ $1 != *-XX:AOT* ]] || return 0
  names_options_file "$1" || [[ $1 == *-XX:Flags=* ]] || return 1
  read -r -d '' -a words <<<"${1//[\"\']/}" || :
  for flag in "${words[@]}"; do
    case $flag in
      @*) path=${flag#@} ;;
      -XX:VMOptionsFile=* | -XX:Flags=*) path=${flag#*=} ;;
      *) continue ;;
    esac
    [[ -f $path && -r $path && ! $(<"$path") =~ $suspect ]] || return 0
  done
  return 1
}

# yield_memory: if memory runs out beside a server, Linux ends this process and not the server.
yield_memory() {
  { echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null
}

# run_tool CLASS ARGUMENT...: becomes a program that reads files. As with ZooKeeper it gets no flags but JVMFLAGS.
run_tool() {
  local java_kind=tool
  find_tool_heap "$JVMFLAGS"
  yield_memory
  start_from_archive tools "$tools_rehearsal"
  run_java "-Dzookeeper.console.threshold=ERROR ${tool_heap:+$tool_heap -Xmn32m}" "$JVMFLAGS" "$@"
}

# find_class_archive NAME: sets class_archive, the file with the classes of these jars as this Java lays them out in memory:
# a start that reads it takes half of the time. NAME is "classes" for the server, "shell" or "tools". Empty if it is
# not wanted, or if this Java has no archive of its own to build on. Sets archive_flags, empty until make_class_archive has
# made the file.
find_class_archive() {
  local folder place sum flags name=${java_vendor}_${java_build:-$java_version}
  class_archive=
  archive_flags=()
  [ "$ZOO_CLASS_ARCHIVE" != off ] && [ -r "$java_home/lib/server/classes.jsa" ] || return 0
  # Java refuses to start with both an archive and the options of an AOT cache.
  [ "$1" = classes ] && flags=$SERVER_JVMFLAGS || flags=$CLIENT_JVMFLAGS
  ! may_have_aot_option "$flags $JVMFLAGS $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS" || return 0
  # Java passes over an archive whose jars had another path or time. One that was copied or moved with them must not count as made.
  place=$({ CDPATH='' cd "$ZOO_LIB_DIR" && pwd -P && date -r "${LIBPATH[0]##*/}" +%s; } 2>/dev/null | cksum 2>/dev/null) || :
  name=$1_${name//[!A-Za-z0-9._+-]/}_${place%% *}-
  for folder in "$ZOO_LIB_DIR" "$ZOO_LOG_DIR"; do
    for class_archive in "$folder/$name"*.jsa; do
      if is_archive_trusted && is_archive_of_these_jars; then
        use_class_archive
        return
      fi
    done
  done
  class_archive=
  # Two builds can agree in path, size and time of the jars, which is all that Java checks: so the name has a sum of the contents.
  sum=$(cksum "$ZOO_LIB_DIR"/*.jar 2>/dev/null | cksum 2>/dev/null) || return 0
  name=$name${sum%% *}.jsa
  for folder in "$ZOO_LIB_DIR" "$ZOO_LOG_DIR"; do
    class_archive=$folder/$name
    if is_archive_trusted && is_archive_new; then
      use_class_archive
      return
    fi
    [ ! -w "$folder" ] || return 0
  done
}

# start_from_archive NAME [CLASS]: adds that archive to java_options. If there is none, CLASS makes it for later calls.
tools_rehearsal=io.paddock.server.command.Rehearsal
start_from_archive() {
  use_jars
  find_class_archive "$1"
  java_options+=("${archive_flags[@]}")
  [ -n "$2" ] && [ -n "$class_archive" ] && [ "${#archive_flags[@]}" -eq 0 ] || return 0
  [ "$2" != "$tools_rehearsal" ] || ! is_memory_limited "$rehearsal_memory_min" || return 0
  (trap '' HUP && make_class_archive "$2") >/dev/null 2>&1 </dev/null &
}

# If it does not fit after all, the server starts as without it: no reason for a word.
use_class_archive() {
  archive_flags=("-XX:SharedArchiveFile=$class_archive" "-Xlog:cds*=off")
}

# It is code: what somebody else may have put among the logs is not trusted.
is_archive_trusted() {
  [ -r "$class_archive" ] && { [ "${class_archive%/*}" = "$ZOO_LIB_DIR" ] || [ -O "$class_archive" ]; }
}

# True if nobody has touched a jar since, by the time that nobody can set. To sum up the contents takes longer than all the rest of
# the script; it is done if this cannot tell.
is_archive_of_these_jars() {
  local newer
  newer=$(find "$ZOO_LIB_DIR"/*.jar "$java_home/lib/server/classes.jsa" -cnewer "$class_archive" 2>/dev/null) && [ -z "$newer" ]
}

is_archive_new() {
  local file
  for file in "$ZOO_LIB_DIR"/*.jar "$java_home/lib/server/classes.jsa"; do
    [ ! "$file" -nt "$class_archive" ] || return 1
  done
}

# make_class_archive CLASS [NICENESS]: makes class_archive by a rehearsal of a start, which the class does and which takes a few
# seconds. Says nothing and may fail: programs start without it.
make_class_archive() {
  local work=$class_archive.rehearsal
  [ -n "$class_archive" ] && [ "${#archive_flags[@]}" -eq 0 ] || return 0
  # Only one can make the folder. What is so old is left over from one that was killed.
  [ -z "$(find "$work" -prune -mmin +10 2>/dev/null)" ] || rm -rf "$work"
  mkdir "$work" || return 0
  # With the log configuration that most servers have, and without what the environment adds to every Java.
  if (
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    yield_memory
    java=(nice -n "${2:-19}" "$JAVA" ${native_access:+"$native_access"} -cp "$jars")
    rehearsal=(-Xmx64m "-Dlogback.configurationFile=$default_conf_dir/logback.xml" "-Dzookeeper.log.dir=$work" "$1" "$work")
    [ "$1" = "$tools_rehearsal" ] || exec "${java[@]}" "-XX:ArchiveClassesAtExit=$work/classes.jsa" "${rehearsal[@]}"
    # Only a static archive can hold picocli's classes, which are compiled for Java 5. The list's lines "@cp" would link them, and
    # Java archives no linked class that is so old.
    "${java[@]}" -XX:TieredStopAtLevel=1 "-XX:DumpLoadedClassList=$work/loaded.txt" "${rehearsal[@]}" \
      && sed '/^@cp /d' "$work/loaded.txt" >"$work/classes.txt" \
      && exec "${java[@]}" -Xmx128m -XX:+UseG1GC -Xshare:dump "-XX:SharedClassListFile=$work/classes.txt" \
        "-XX:SharedArchiveFile=$work/classes.jsa"
  ) && [ -s "$work/classes.jsa" ]; then
    # Java trusts the length of the file, so all of it must be on disk before it has its name.
    sync "$work/classes.jsa"
    rm -f "${class_archive%_*}"_*.jsa
    mv -f "$work/classes.jsa" "$class_archive"
  fi
  rm -rf "$work"
} >/dev/null 2>&1 </dev/null

[ ! -d "$ZOO_LIB_DIR" ] || find_class_path

for zk_env_option in e f u; do
  case $zk_env_options in
    *$zk_env_option*) set -$zk_env_option ;;
    *) set +$zk_env_option ;;
  esac
done
