#!/usr/bin/env bash
# Builds Paddock on a machine that has a JDK and nothing else: runs the Maven of PATH if it is recent enough, otherwise
# the one in .mvn/wrapper, unpacked once below ~/.m2. Why it is in the tree: docs/internals/decisions/0003-vendored-maven.md.
set -euo pipefail

java_min=25
maven_min=3.10.0
maven_own=3.10.3

root=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
archive=$root/.mvn/wrapper/apache-maven-$maven_own-bin.zip

fail() {
  printf 'mvnw: %s\n' "$@" >&2
  exit 1
}

# Leaves JAVA_HOME pointing at a JDK of the right age, so that Maven cannot choose another one.
find_jdk() {
  local java properties version
  if [ -n "${JAVA_HOME:-}" ]; then
    java=$JAVA_HOME/bin/java
    [ -x "$java" ] || fail "JAVA_HOME is $JAVA_HOME, which has no bin/java." \
      "Set it to the folder of a JDK $java_min or newer, or unset it to use the java in PATH."
  else
    java=$(command -v java) || fail "no Java found: JAVA_HOME is not set and java is not in PATH." \
      "Install a JDK $java_min or newer."
  fi
  properties=$("$java" -XshowSettings:properties -version 2>&1) || fail "$java does not run:" "$properties"
  version=$(property java.specification.version "$properties")
  if [ "${version%%.*}" -lt "$java_min" ]; then
    fail "$java is Java $version; Paddock builds with a JDK $java_min or newer."
  fi
  [ -n "${JAVA_HOME:-}" ] || JAVA_HOME=$(property java.home "$properties")
  [ -x "$JAVA_HOME/bin/javac" ] || fail "$JAVA_HOME is a Java runtime without a compiler." \
    "Install the JDK of the same version, or set JAVA_HOME to one."
  export JAVA_HOME
}

# property NAME TEXT: a value from the lines "    name = value" that java prints of itself.
property() {
  local line
  while IFS= read -r line; do
    if [[ $line == *" $1 = "* ]]; then
      printf '%s' "${line#*" = "}"
      return
    fi
  done <<<"$2"
}

# at_least FOUND WANTED, both x.y.z
at_least() {
  local i found wanted
  IFS=. read -r -a found <<<"$1"
  IFS=. read -r -a wanted <<<"$2"
  for i in 0 1 2; do
    local f=${found[i]:-0} w=${wanted[i]:-0}
    f=${f%%[!0-9]*}
    [ "${f:-0}" -eq "$w" ] || { [ "${f:-0}" -gt "$w" ]; return; }
  done
}

path_maven() {
  local mvn version
  mvn=$(command -v mvn) || return 1
  version=$("$mvn" -v 2>/dev/null) || return 1
  [[ $version =~ Apache\ Maven\ ([0-9][0-9A-Za-z.-]*) ]] || return 1
  at_least "${BASH_REMATCH[1]}" "$maven_min" || return 1
  printf '%s' "$mvn"
}

# Unpacks beside the final place and moves it there in one step: two builds at once do not disturb each other.
own_maven() {
  local dists home part
  dists=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/dists
  home=$dists/apache-maven-$maven_own
  if [ ! -x "$home/bin/mvn" ]; then
    check_archive
    printf 'mvnw: no Maven %s or newer in PATH; unpacking Maven %s to %s\n' "$maven_min" "$maven_own" "$home" >&2
    mkdir -p "$dists" || fail "cannot create $dists; set MAVEN_USER_HOME to a folder that can be written."
    part=$(mktemp -d "$dists/unpacking.XXXXXX")
    # The jar tool comes with every JDK; unzip and tar need not be there. It does not keep the executable bit.
    (cd "$part" && "$JAVA_HOME/bin/jar" xf "$archive") || fail "cannot unpack $archive to $part."
    chmod +x "$part/apache-maven-$maven_own/bin/mvn"
    mv "$part/apache-maven-$maven_own" "$home" 2>/dev/null || [ -x "$home/bin/mvn" ] || fail "cannot write $home."
    rm -rf "$part"
  fi
  printf '%s' "$home/bin/mvn"
}

check_archive() {
  local sum
  [ -r "$archive" ] || fail "$archive is missing: restore it with: git checkout -- .mvn/wrapper"
  if command -v sha512sum >/dev/null; then
    sum=$(sha512sum <"$archive")
  else
    sum=$(shasum -a 512 <"$archive")
  fi
  [ "${sum%% *}" = "$(cut -d ' ' -f 1 "$archive.sha512")" ] \
    || fail "$archive does not have the checksum in $archive.sha512." "Restore both: git checkout -- .mvn/wrapper"
}

find_jdk
maven=$(path_maven) || maven=$(own_maven)
# A first build would print thousands of lines about downloads. Scripts pass -B, and .mvn/first-build.sh needs these lines.
[[ " $* " == *" -B "* ]] || set -- --no-transfer-progress "$@"
cd -P . # Maven must see the same root as in its class paths, also behind a symbolic link.
exec "$maven" "$@"
