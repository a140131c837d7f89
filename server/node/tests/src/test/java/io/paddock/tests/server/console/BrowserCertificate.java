package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prepares a {@link Browser} profile that trusts a CA, and presents a client certificate without asking. */
final class BrowserCertificate {

    private static final String CERTUTIL = "/usr/bin/certutil";
    private static final String PK12UTIL = "/usr/bin/pk12util";

    private BrowserCertificate() {}

    /** Debian has them in the package libnss3-tools. */
    static boolean hasTools() {
        return Files.isExecutable(Path.of(CERTUTIL)) && Files.isExecutable(Path.of(PK12UTIL));
    }

    static void install(Path profile, String origin, Path caPem, Path keyStore)
            throws IOException, InterruptedException {
        String database = "sql:" + Files.createDirectories(profile.resolveSibling(".pki/nssdb"));
        run(CERTUTIL, "-d", database, "-N", "--empty-password");
        run(CERTUTIL, "-d", database, "-A", "-n", "test CA", "-t", "C,,", "-i", caPem.toString());
        run(PK12UTIL, "-d", database, "-i", keyStore.toString(), "-W", TestAuthority.PASSWORD);
        Files.writeString(
                Files.createDirectories(profile.resolve("Default")).resolve("Preferences"), """
                {"profile": {"content_settings": {"exceptions": {"auto_select_certificate":
                  {"%s,*": {"setting": {"filters": [{}]}}}}}}}""".formatted(origin));
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
