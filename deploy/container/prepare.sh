#!/usr/bin/env bash
# Writes the CDS archives and the configuration record when an image is built, because its server cannot write to the installation.
ZOOBINDIR=$(CDPATH= cd "$(dirname "${BASH_SOURCE[0]}")/../../bin" && pwd -P)
. "$ZOOBINDIR/zkEnv.sh"

for program in "classes io.paddock.server.runtime.rehearsal.Rehearsal" "shell io.paddock.client.cli.Rehearsal" \
  "tools io.paddock.server.command.Rehearsal"; do
  find_class_archive "${program% *}"
  make_class_archive "${program#* }" 0 # The build waits for this, so it must not yield to other work.
  if [ ! -s "$class_archive" ]; then
    echo "Error: the archive ${class_archive:-of classes} was not made. Is there a CDS archive in $JAVA_HOME/lib/server?" >&2
    exit 1
  fi
done

# A shell in the container that has lost ZOOCFGDIR, as after su, must not start a server on the built-in defaults.
. "$ZOOBINDIR/zkDefaults.sh"
record_config "$ZOOCFG"
