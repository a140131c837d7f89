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
 * <i>mangled</i> path {@code C:zkdata}, which is relative to the working directory. Paddock uses the path as written, unless that
 * would abandon data.
 *
 * @param otherStarts the other directories in which ZooKeeper may have been started
 */
record WindowsPaths(Path workingDirectory, List<String> otherStarts) {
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

    /** Creates an instance that searches the installation's directories, and the directories in which a command prompt opens. */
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
     * @param mangled null if ZooKeeper cannot parse the entry
     */
    boolean useAsWritten(Setting written, String mangled, List<Problem> problems) {
        boolean isData = DATA_KEY.matcher(written.key()).matches();
        Path meant = resolve("", written.value());
        Path here = resolve("", mangled);
        String expected = "/ or \\\\ in a path";
        if (meant != null && here != null) {
            Path other = isData ? findOtherData(mangled, meant) : null;
            boolean inUse = isData
                    ? hasData(here) || (other == null && Files.exists(here.resolve("myid")))
                    : Files.isRegularFile(here);
            if (inUse && !hasData(meant) && !isSame(here, meant)) {
                String text = "Using the existing " + here + ", as ZooKeeper does, which drops single backslashes";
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
                + (isData && here != null
                        ? ". If ZooKeeper has run with this line, its data is in " + mangled
                                + ", relative to the directory in which it was started"
                        : "");
        problems.add(new Problem(Severity.WARN, written, text, expected));
        return true;
    }

    private Path findOtherData(String mangled, Path meant) {
        List<String> starts = new ArrayList<>(List.of("", meant.getRoot().toString()));
        starts.addAll(otherStarts);
        return starts.stream()
                .map(start -> resolve(start, mangled))
                .filter(path -> path != null && hasData(path) && !isSame(path, meant))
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
