# shellcheck shell=bash
# Builds a clone when one of its scripts first needs the jars. Sourced by bin/zkEnv.sh.

# Builds only what the scripts run: see the profile first-start in pom.xml.
run_first_build() (
  cd "$ZOOKEEPER_PREFIX" || exit
  # The build is too short for the optimizing compiler and a concurrent collector to pay off. Java refuses two collectors.
  tuning=-XX:TieredStopAtLevel=1
  case "$MAVEN_OPTS $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS $(cat ~/.mavenrc /etc/mavenrc 2>/dev/null)" in
    *-XX:+Use*GC*) ;;
    *) tuning+=" -XX:+UseSerialGC" ;;
  esac
  # The collector "bf" lets Maven download POMs in parallel.
  MAVEN_OPTS="$tuning $MAVEN_OPTS" exec ./mvnw -B -Dpaddock.firstStart -P-lint -Dmaven.test.skip \
    -Daether.dependencyCollector.impl=bf -pl server -am package
)

# Shows each step of the build, a dot for each file that Maven downloads, and any warnings and errors.
build_clone() {
  local line dots='' started=$SECONDS
  echo "This clone has not been built yet: building the server, once." >&2
  echo "This usually takes less than a minute on two cores, including the downloads." >&2
  run_first_build 2>&1 | while IFS= read -r line; do
    case $line in
      Downloaded* | *"] Downloaded "*)
        dots=.
        printf . >&2
        continue
        ;;
      "[INFO] Building Paddock"*) line="  ${line#"[INFO] "}" ;;
      "[INFO] Compiling "*" source files"*)
        line=${line#"[INFO] "}
        line="    ${line%% with *}"
        ;;
      "[INFO] Copying files to "*) line="    Copying the jars to server/target/paddock" ;;
      "[WARNING]"* | "[ERROR]"* | mvnw:*) ;;
      *) continue ;;
    esac
    [ -z "$dots" ] || echo >&2
    dots=
    printf '%s\n' "$line" >&2
  done
  if [ "${PIPESTATUS[0]}" -ne 0 ] || [ ! -d "$ZOO_LIB_DIR" ]; then
    echo "Error: the build failed; run ./mvnw -DskipTests -pl server -am package in $ZOOKEEPER_PREFIX to see all of it." >&2
    exit 1
  fi
  echo "Built in $((SECONDS - started)) s." >&2
}
