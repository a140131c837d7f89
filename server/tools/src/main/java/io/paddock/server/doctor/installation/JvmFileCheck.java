package io.paddock.server.doctor.installation;

import io.paddock.common.Platform;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.doctor.report.Report;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the files that the JVM needs to start, but that {@link JvmCheck} does not pass to it: logs, agents and JMX passwords. */
record JvmFileCheck(ServerJvm jvm, ServerConfig config, Report report) {

    /** On Windows, the colon after a drive letter is part of the file name. */
    private static final String DRIVE = Platform.WINDOWS ? "(?:(?:file=)?[A-Za-z]:(?=[\\\\/]))?" : "";

    /** The groups are the text before the file, the file, and the text after it. */
    private static final Pattern XLOG =
            Pattern.compile("(?s)(-Xlog:[^:]*:)(" + DRIVE + "(?:\"[^\"]*+\"|[^:\"]++)++)(.*)");

    private static final String XLOGGC = "-Xloggc:";
    private static final Pattern AGENT = Pattern.compile("(?s)-(javaagent|agentpath|agentlib):([^=]*).*");

    static void run(ServerJvm jvm, ServerConfig config, Report report) {
        JvmFileCheck check = new JvmFileCheck(jvm, config, report);
        for (String flag : jvm.flags()) {
            Matcher agent = AGENT.matcher(flag);
            if (agent.matches()) {
                check.agent(agent.group(1), agent.group(2));
            } else if (logFile(flag) != null) {
                check.log(new File(logFile(flag)).getAbsoluteFile());
            }
        }
        check.jmx(jvm.properties());
    }

    /** Returns the flag with its log file replaced. Any other flag is returned as it is. */
    static String withLogFile(String flag, Path file) {
        Matcher xlog = XLOG.matcher(flag);
        if (logFile(flag) == null) {
            return flag;
        }
        return xlog.matches() ? xlog.group(1) + "file=\"" + file + "\"" + xlog.group(3) : XLOGGC + file;
    }

    private static String logFile(String flag) {
        if (flag.startsWith(XLOGGC)) {
            return flag.substring(XLOGGC.length());
        }
        Matcher xlog = XLOG.matcher(flag);
        return xlog.matches() && !xlog.group(2).matches("stdout|stderr|#\\d+")
                ? xlog.group(2).replaceFirst("^file=", "").replace("\"", "")
                : null;
    }

    private void log(File file) {
        File directory = Objects.requireNonNullElse(file.getParentFile(), file);
        boolean writable = file.exists()
                ? !file.isDirectory() && (file.canWrite() || directory.canWrite()) // Java renames an old log.
                : directory.exists() ? directory.isDirectory() && directory.canWrite() : isCreatedByScript(directory);
        if (!writable) {
            refuse(
                    file,
                    "Java cannot write this log, and so does not start.",
                    "Create its directory, writable for the server's user.");
        }
    }

    private boolean isCreatedByScript(File directory) {
        return Stream.of(
                        jvm.logDirectory(),
                        config.storage().dataDir(),
                        config.storage().dataLogDir())
                .filter(Objects::nonNull)
                .anyMatch(created -> created.toAbsolutePath()
                        .normalize()
                        .startsWith(directory.toPath().normalize()));
    }

    private void agent(String kind, String name) {
        boolean usable = switch (kind) {
            case "javaagent" -> hasPremain(name);
            case "agentpath" -> new File(name).canRead();
            default -> hasLibrary(System.mapLibraryName(name));
        };
        if (!usable) {
            refuse(
                    "-" + kind + ":" + name,
                    "The file is missing, unreadable or no agent, so Java does not start.",
                    "Correct the path or the permissions, or remove the flag.");
        }
    }

    private static boolean hasPremain(String jar) {
        try (JarFile file = new JarFile(jar)) {
            return file.getManifest() != null
                    && file.getManifest().getMainAttributes().getValue("Premain-Class") != null;
        } catch (IOException e) {
            return false;
        }
    }

    private boolean hasLibrary(String name) {
        String directories = Platform.WINDOWS
                ? jvm.javaHome() + "/bin;.;" + System.getenv("PATH")
                : jvm.javaHome() + "/lib:/lib:/usr/lib:/usr/lib64:"
                        + (Platform.LINUX
                                ? jvm.variable("LD_LIBRARY_PATH")
                                : "/usr/local/lib:" + jvm.variable("DYLD_LIBRARY_PATH"));
        try {
            return Stream.of(directories.split(File.pathSeparator, -1))
                            .anyMatch(directory -> new File(directory, name).canRead())
                    || Files.readString(Path.of("/etc/ld.so.cache"), StandardCharsets.ISO_8859_1)
                            .contains(name);
        } catch (IOException noCache) {
            return false;
        }
    }

    /**
     * Checks the password and access files of remote JMX, which requires authentication by default. Skips the check if there is a JMX
     * configuration file, because that file may override any of these properties.
     */
    private void jmx(Properties properties) {
        if (properties.getProperty(ServerJvm.JMX + "port") == null
                || !Boolean.parseBoolean(properties.getProperty(ServerJvm.JMX + "authenticate", "true"))
                || properties.containsKey("com.sun.management.config.file")) {
            return;
        }
        String defaults = jvm.javaHome() + "/conf/management/jmxremote.";
        String remedy = "Make the file readable for the server's user only, or correct the JMX settings.";
        File passwords = new File(properties.getProperty(ServerJvm.JMX + "password.file", defaults + "password"));
        File access = new File(properties.getProperty(ServerJvm.JMX + "access.file", defaults + "access"));
        if (!properties.containsKey(ServerJvm.JMX + "login.config") && !isPrivate(passwords)) {
            refuse(
                    passwords,
                    "The JMX password file is unreadable or open to other users, so Java does not start.",
                    remedy);
        }
        if (!access.canRead()) {
            refuse(access, "The JMX access file is missing or unreadable, so Java does not start.", remedy);
        }
    }

    private static boolean isPrivate(File file) {
        try {
            if (Platform.WINDOWS && file.canRead()) {
                AclFileAttributeView view = Files.getFileAttributeView(file.toPath(), AclFileAttributeView.class);
                return !Files.getFileStore(file.toPath()).supportsFileAttributeView("acl")
                        || allowsOnly(view.getOwner(), view.getAcl());
            }
            return file.canRead()
                    && PosixFilePermissions.toString(Files.getPosixFilePermissions(file.toPath()))
                            .matches("...--.--.");
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns true if the ACL allows only the owner. This is the JMX agent's rule on Windows, which makes no exception for administrators. */
    static boolean allowsOnly(UserPrincipal owner, List<AclEntry> acl) {
        return acl.stream()
                .allMatch(entry ->
                        entry.type() != AclEntryType.ALLOW || entry.principal().equals(owner));
    }

    private void refuse(Object subject, String message, String remedy) {
        jvm.reportRefusal(subject, message, remedy, report);
    }
}
