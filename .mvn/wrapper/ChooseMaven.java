import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Chooses the Maven of {@code mvnw.cmd} by the rules of {@code mvnw}. It runs from source, and its {@code main} needs Java 25, so it also proves that Java is a JDK 25 or newer. */
public final class ChooseMaven {

    // Java and cmd.exe use lower exit codes for their own failures.
    private static final int FAILED = 11;
    private static final int USE_PATH = 10;

    private static final String MAVEN_3_10_OR_NEWER = "maven-core-(3\\.\\d\\d|[4-9])\\..*jar";

    /** Takes the bundled archive, the directory for its Maven, and the {@code mvn.cmd} in {@code PATH}, which may be empty. */
    static void main(String[] arguments) throws NoSuchAlgorithmException {
        Path archive = Path.of(arguments[0]);
        Path home = Path.of(arguments[1]).toAbsolutePath();
        if (!arguments[2].isEmpty() && isRecent(new File(arguments[2]))) {
            System.exit(USE_PATH);
        } else if (!Files.isDirectory(home)) {
            System.err.println("mvnw: no Maven 3.10.0 or newer in PATH; unpacking Maven to " + home);
            try {
                verify(archive);
                unpack(archive, home);
            } catch (IOException e) {
                fail("cannot unpack " + archive + ": " + e + ". MAVEN_USER_HOME chooses another directory.");
            }
        }
    }

    private static boolean isRecent(File script) {
        String[] jars = new File(script.getParentFile(), "../lib").list();
        return jars != null && Stream.of(jars).anyMatch(name -> name.matches(MAVEN_3_10_OR_NEWER));
    }

    private static void verify(Path archive) throws IOException, NoSuchAlgorithmException {
        byte[] sum = MessageDigest.getInstance("SHA-512").digest(Files.readAllBytes(archive));
        if (!Files.readString(Path.of(archive + ".sha512"))
                .startsWith(HexFormat.of().formatHex(sum))) {
            fail(archive + " does not match its .sha512 file. Restore both: git checkout -- .mvn/wrapper");
        }
    }

    /** Moves the complete directory into place, so that two builds can start at once. */
    private static void unpack(Path archive, Path home) throws IOException {
        Path draft = Files.createTempDirectory(Files.createDirectories(home.getParent()), "unpacking.");
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    Path file = draft.resolve(entry.getName());
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
            Files.move(draft.resolve(home.getFileName()), home);
        } catch (IOException e) {
            if (!Files.isDirectory(home)) {
                throw e;
            }
        } finally {
            try (Stream<Path> files = Files.walk(draft)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        }
    }

    private static void fail(String message) {
        System.err.println("mvnw: " + message);
        System.exit(FAILED);
    }
}
