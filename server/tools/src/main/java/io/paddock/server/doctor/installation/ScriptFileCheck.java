package io.paddock.server.doctor.installation;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.storage.recovery.DataDirs;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks that {@code zkServer.sh start} can write the server's output and its PID file. */
final class ScriptFileCheck {

    private ScriptFileCheck() {}

    static void run(ServerJvm jvm, ServerConfig config, Report report) {
        Path logs = jvm.logDirectory();
        if (logs != null && !DataDirs.isWritableOrCreatable(logs)) {
            jvm.reportRefusal(
                    "ZOO_LOG_DIR",
                    "zkServer.sh start fails, because it cannot write to " + logs + ".",
                    "Create the directory for the server's user, or set ZOO_LOG_DIR.",
                    report);
        }
        Path dataDir = config.storage().dataDir();
        if (jvm.variable("ZOOPIDFILE").isEmpty() && !Files.isDirectory(dataDir)) {
            return; // DataCheck reports a directory that cannot be created.
        }
        Path pidFile = Path.of(jvm.variable("ZOOPIDFILE", dataDir + "/zookeeper_server.pid"))
                .toAbsolutePath();
        boolean writable = Files.exists(pidFile)
                ? !Files.isDirectory(pidFile) && Files.isWritable(pidFile)
                : DataDirs.isWritableOrCreatable(pidFile.getParent());
        if (!writable) {
            jvm.reportRefusal(
                    "ZOOPIDFILE",
                    "zkServer.sh start fails, because it cannot write " + pidFile + ".",
                    "Make the file and its directory writable for the server's user, or set ZOOPIDFILE.",
                    report);
        }
    }
}
