package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@PaddockTest
class ModulePathTest {

    private static final String JDK = System.getProperty("java.home");
    private static final String MODULES = System.getProperty("jdk.module.path");
    private static final String MAIN = "com.example/com.example.Ledger";

    @Test
    void theApplicationRunsOnTheModulePath(TestServer server) throws Exception {
        String output = run(JDK + "/bin/java", "-p", MODULES, "-m", MAIN, server.connectString());
        assertTrue(output.contains("held: true, contenders: 1"), output);
    }

    @Test
    void theApplicationRunsInALinkedImage(TestServer server, @TempDir Path directory) throws Exception {
        String image = directory.resolve("image").toString();
        run(JDK + "/bin/jlink", "-p", MODULES, "--add-modules", "com.example", "--output", image);
        String output = run(image + "/bin/java", "-m", MAIN, server.connectString());
        assertTrue(output.contains("held: true, contenders: 1"), output);
    }

    private static String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
