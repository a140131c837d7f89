package io.paddock.server.config.parse;

import io.paddock.server.config.parse.Problem.Severity;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Decides what a path with single backslashes means on Windows. ZooKeeper treats them as escapes, so {@code C:\zk\data} becomes the
 * <i>mangled</i> path {@code C:zkdata}, which is relative to the working directory. Paddock uses the path as written, unless ZooKeeper has
 * left data at the mangled path.
 *
 * @param otherWorkingDirectories the other directories in which ZooKeeper may have been started
 */
record WindowsPaths(Path workingDirectory, List<String> otherWorkingDirectories) {
    private static final Pattern DATA_KEY = Pattern.compile("dataDir|dataLogDir");
    private static final Pattern PATH_KEY = Pattern.compile(DATA_KEY
            + "|dynamicConfigFile|oraclePath|accessPolicyFile|sessionSecretFile|.*Store\\.(location|passwordPath)");

    /**
     * Matches a value that has only the escapes that {@code Properties.store} writes for a path. The value may continue on the next
     * line.
     */
    private static final Pattern ESCAPED = Pattern.compile("(?:[^\\\\]|\\\\[\\\\/:=#! ]|\\\\u\\p{XDigit}{4})*+\\\\?");

    /** After a drive letter, a backslash does not start an escape, unless the path also has doubled backslashes. */
    private static final Pattern DRIVE_AND_SINGLE_BACKSLASH = Pattern.compile("[A-Za-z]:\\\\(?![\\\\/]|.*\\\\\\\\)");

    /**
     * Creates an instance that searches for data in the installation's directories, and in the default directories of a Windows command
     * prompt.
     */
    static WindowsPaths forFile(String configFile) {
        List<String> starts = new ArrayList<>(List.of(System.getProperty("user.home")));
        starts.add(System.getenv("SystemRoot") + "/System32");
        for (String home : new String[] {configFile + "/../..", System.getenv("ZOOKEEPER_HOME")}) {
            if (home != null) {
                starts.addAll(List.of(home, home + "/bin", home + "/conf"));
            }
        }
        return new WindowsPaths(Path.of("").toAbsolutePath(), starts);
    }

    static boolean hasSingleBackslashes(String key, String rawValue) {
        return PATH_KEY.matcher(key).matches()
                && (DRIVE_AND_SINGLE_BACKSLASH.matcher(rawValue).lookingAt()
                        || !ESCAPED.matcher(rawValue).matches());
    }

    /**
     * Returns whether to use the path as written, and reports the decision.
     *
     * @param mangled the path as ZooKeeper reads it; null if ZooKeeper cannot parse the entry
     */
    boolean useAsWritten(Setting written, String mangled, List<Problem> problems) {
        boolean isData = DATA_KEY.matcher(written.key()).matches();
        Path intended = resolve("", written.value());
        Path mangledPath = resolve("", mangled);
        String expected = "/ or \\\\ in a path";
        if (intended != null && mangledPath != null) {
            Path other = isData ? findOtherData(mangled, intended) : null;
            boolean inUse = isData
                    ? hasData(mangledPath) || (other == null && Files.exists(mangledPath.resolve("myid")))
                    : Files.isRegularFile(mangledPath);
            if (inUse && !hasData(intended) && !isSame(mangledPath, intended)) {
                String text =
                        "Using the existing " + mangledPath + ", as ZooKeeper does, which drops single backslashes";
                problems.add(new Problem(Severity.WARN, written, text, expected));
                return false;
            }
            if (other != null) {
                String text = "There is data in " + other + ", because ZooKeeper drops single backslashes. Set "
                        + written.key() + " to the directory that you want to use";
                problems.add(new Problem(Severity.INVALID, written, text, expected));
                return false;
            }
        }
        String text = "Using the path as written, but ZooKeeper drops single backslashes"
                + (isData && mangledPath != null
                        ? ". If ZooKeeper has run with this line, its data is in " + mangled
                                + ", relative to the directory in which it was started"
                        : "");
        problems.add(new Problem(Severity.WARN, written, text, expected));
        return true;
    }

    private Path findOtherData(String mangled, Path intended) {
        List<String> starts = new ArrayList<>(List.of("", intended.getRoot().toString()));
        starts.addAll(otherWorkingDirectories);
        return starts.stream()
                .map(start -> resolve(start, mangled))
                .filter(path -> path != null && hasData(path) && !isSame(path, intended))
                .findFirst()
                .orElse(null);
    }

    /** Returns null if no file can have this name. */
    private Path resolve(String start, String name) {
        try {
            return name == null
                    ? null
                    : workingDirectory.resolve(start).normalize().resolve(name).toAbsolutePath();
        } catch (InvalidPathException e) {
            return null;
        }
    }

    /** A directory that cannot be listed is assumed to contain data. */
    private static boolean hasData(Path directory) {
        File files = directory.resolve("version-2").toFile();
        String[] names = files.list();
        return names == null ? files.exists() : names.length > 0;
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }
}
