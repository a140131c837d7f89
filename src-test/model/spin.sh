# shellcheck shell=bash
# Builds and runs a model with Spin. The scripts check and check-sessions source this file.

# compile MODEL: builds the verifier in a temporary directory, and changes to that directory.
compile() {
  if ! command -v spin >/dev/null || ! command -v gcc >/dev/null; then
    if [ "${CI-}" != true ]; then
      echo "Spin or GCC is not installed. On Debian: apt-get install spin gcc libc6-dev" >&2
      exit 1
    fi
    apt-get update -qq
    apt-get install -y -qq --no-install-recommends spin gcc libc6-dev >/dev/null
  fi
  model=$(basename "$1")
  # Lines of the form "#define RULE NUMBER".
  rules=$(sed -n '/The rules/,/define rule/p' "$1" | grep '^#define [A-Z]')
  build=$(mktemp -d)
  trap 'wait; rm -rf "$build"' EXIT
  cd "$build" || exit
  cp "$1" .
  spin -a "$model"
  # Every state is stored in full: no bitstate search and no hash compaction.
  gcc -w -O1 -DSAFETY -DNOREDUCE -DNOFAIR -DNOCOMP -DMEMLIM=4000 -o pan pan.c
}

rule_names() {
  awk '{ print $2 }' <<<"$rules" | sort
}

# in_two_processes FUNCTION: runs the function's searches on two cores. Both processes go through all searches, and the first to reach one runs it.
in_two_processes() {
  "$1" &
  "$1"
  wait $!
}

searches=0

# search RESULT LABEL RULE: searches without that rule, which may be empty, and exits unless the search has that result.
search() {
  local result=incomplete rule=$3
  local -x WITHOUT=0 WITNESS=0
  [ -z "$rule" ] || WITHOUT=$(awk -v rule="$rule" '$2 == rule { print $3 }' <<<"$rules")
  : "${WITHOUT:?$rule is not a rule of $model}"
  [ "$1" != reachable ] || WITNESS=1
  searches=$((searches + 1))
  if ! mkdir "$build/$searches" 2>/dev/null; then
    [ -d "$build/$searches" ] && return
    echo "The model check failed: cannot create $build/$searches" >&2
    exit 1
  fi
  cd "$build/$searches" || exit
  # -E: a run may end when its epochs are used up. -b: reaching the depth limit is an error.
  ../pan -E -b -n >output 2>&1 || true
  if grep -q 'assertion violated.*witness' output; then
    result=reachable
  elif grep -qE 'assertion violated.*(lacksCommit|committed)' output; then
    result=loss
  elif grep -q 'assertion violated.*without' output; then
    result=divergence
  elif grep -q 'assertion violated.*tooEarly' output; then
    result=early
  elif grep -q 'errors: 0$' output && ! grep -qE 'not completed|too small|MEMLIM|out of memory' output; then
    result=safe
  fi
  printf '%-10s %s %9s states%s\n' "$result" "$2" "$(awk '/states, stored/ { print $1 }' output)" "${rule:+  without $rule}"
  if [ "$result" != "$1" ]; then
    if [ "$result" = incomplete ]; then
      cat output
    elif [ -e "$model.trail" ]; then
      ../pan -S | grep '^[0-2] '
    fi
    echo "The model check failed: the result is '$result', expected '$1'" >&2
    exit 1
  fi
}
