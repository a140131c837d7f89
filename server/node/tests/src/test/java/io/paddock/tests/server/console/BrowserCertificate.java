package io.paddock.tests.server.console;

import io.paddock.testsupport.Program;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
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
        Program.of(CERTUTIL, "-d", database, "-N", "--empty-password").succeed();
        Program.of(CERTUTIL, "-d", database, "-A", "-n", "test CA", "-t", "C,,", "-i", caPem.toString())
                .succeed();
        Program.of(PK12UTIL, "-d", database, "-i", keyStore.toString(), "-W", TestAuthority.PASSWORD)
                .succeed();
        Files.writeString(
                Files.createDirectories(profile.resolve("Default")).resolve("Preferences"), """
                {"profile": {"content_settings": {"exceptions": {"auto_select_certificate":
                  {"%s,*": {"setting": {"filters": [{}]}}}}}}}""".formatted(origin));
    }
}
