# shellcheck shell=bash disable=SC2154 # zkEnv.sh sets the other variables.
# The JVM options of a server in a container. Sourced by zkServer.sh. All sizes are in MB.
#
# The memory limit must hold the heap, direct memory, the collector's tables (1/16 of the heap) and the rest of the JVM. The
# server's memory budget follows from the two JVM limits, and the class ContainerMemory checks it by the same figures.

jvm_mb=128
direct_mb_min=64
heap_mb_min=32

# find_container_flags [ROOT]: sets container_flags, and replaces the default heap in SERVER_JVMFLAGS.
# An operator's own choice wins. See find_memory for ROOT.
find_container_flags() {
  local chosen=" $SERVER_JVMFLAGS $JVMFLAGS $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS"
  container_flags=(-Dpaddock.start.exitZeroOnSigterm=true)
  # A file of options could hold any choice.
  if find_memory "${1-}" && [[ ! $chosen =~ [[:space:]]@|-XX:(VMOptionsFile|Flags)= ]]; then
    fit_memory $((memory_total / 1024))
  else
    set_default_heap "$ZK_SERVER_HEAP"
  fi
  [[ $chosen == *HeapDumpPath=* || $chosen == *-XX:-HeapDumpOnOutOfMemoryError* ]] || place_heap_dump
}

# fit_memory LIMIT
fit_memory() {
  local heap direct
  heap=$(default_heap "$1")
  # MemTotal alone may be a sandbox's limit, as under gVisor, or a machine that others share. So it can only lower the heap.
  $memory_limited || heap=$(smallest "$heap" "$ZK_SERVER_HEAP")
  set_default_heap "$heap"
  heap=$(($(server_heap_bytes) >> 20))
  # If the heap leaves too little, the server warns. It still runs while it does not fill its heap.
  direct=$(largest $(($1 - heap - heap / 16 - jvm_mb)) $((heap / 8)) $direct_mb_min)
  # Java's default equals the heap.
  [[ $chosen == *MaxDirectMemorySize=* ]] || ((direct >= heap)) || container_flags+=("-XX:MaxDirectMemorySize=${direct}m")
}

# default_heap LIMIT: leaves a quarter of its size for direct memory, and a third of the limit for everything but the heap.
default_heap() {
  local spare=$(($1 - jvm_mb)) usual=$ZK_SERVER_HEAP heap
  heap=$(smallest $(($1 * 2 / 3)) $((spare * 16 / 21)) $(((spare - direct_mb_min) * 16 / 17)))
  # A tree may already need the usual heap, so that heap stays wherever it fits.
  ((usual + usual / 8 <= spare)) || usual=0
  largest "$heap" "$usual" $heap_mb_min
}

# set_default_heap SIZE: Java refuses to start with an initial heap above the maximum, so that heap wins.
set_default_heap() {
  [ -n "$chosen_server_heap" ] || SERVER_JVMFLAGS="-Xmx$(largest "$1" "$(initial_heap)")m ${SERVER_JVMFLAGS#* }"
}

# Prints the largest initial heap that the operator has asked for, rounded up, or 0.
initial_heap() (
  set -f
  heap=0
  for flag in $chosen; do
    [[ $flag =~ ^(-Xms|-XX:(Initial|Min)HeapSize=)([0-9]+[kKmMgGtT]?)$ ]] || continue
    bytes_of "-Xmx${BASH_REMATCH[3]}"
    heap=$(largest "$heap" $(((bytes + (1 << 20) - 1) >> 20)))
  done
  echo "$heap"
)

# The JVM does not overwrite a dump, so a fixed name limits a container that keeps failing to one. The volumes of a container
# often share a disk, which the dump must not fill.
place_heap_dump() {
  local needed=$((2 * ($(server_heap_bytes) >> 20)))
  container_flags+=("-XX:HeapDumpPath=$ZOO_LOG_DIR/paddock.hprof")
  if [[ $(df -Pm "$ZOO_LOG_DIR" 2>/dev/null) =~ \ ([0-9]+)\ +[0-9]+%\  ]] && ((BASH_REMATCH[1] < needed)); then
    say INFO "Heap dumps are off, because $ZOO_LOG_DIR has less than $needed MB free."
    container_flags+=(-XX:-HeapDumpOnOutOfMemoryError)
  fi
}

largest() {
  local number result=$1
  for number; do result=$((number > result ? number : result)); done
  echo "$result"
}

smallest() {
  local number result=$1
  for number; do result=$((number < result ? number : result)); done
  echo "$result"
}
