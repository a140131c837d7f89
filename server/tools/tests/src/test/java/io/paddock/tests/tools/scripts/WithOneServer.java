package io.paddock.tests.tools.scripts;

import io.paddock.tests.tools.scripts.Installed.Configured;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Tests of scripts that need an installation and the configuration of one server. */
public abstract class WithOneServer {

    @TempDir
    public Path folder;

    public Installed paddock;
    public Configured server;

    @BeforeEach
    public void install() throws IOException {
        paddock = newInstallation();
        // Otherwise the output of a start would depend on whether port 8080 is free.
        server = paddock.configured("one", "admin.console.enabled=false");
    }

    protected Installed newInstallation() throws IOException {
        return Installed.below(folder);
    }

    @AfterEach
    public void endServers() throws IOException {
        paddock.close();
    }
}
