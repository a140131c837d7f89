package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The console's import on a Paddock observer whose leader runs ZooKeeper, and so cannot raise data versions. */
@EnabledIf(value = "hasBrowser", disabledReason = "needs Chromium or Chrome in /usr/bin")
@Tag("long")
class ImportUnderZooKeeperTest {

    @RegisterExtension
    private static final SharedBrowser SHARED = new SharedBrowser();

    @TempDir
    private static Path directory;

    static boolean hasBrowser() {
        return Browser.isInstalled();
    }

    @Test
    void lowVersionsGiveANoticeAndOnlyALowCounterMakesTheImportIncomplete() throws Exception {
        List<Integer> adminPorts = List.of(FreePorts.one(), FreePorts.one());
        Iterator<Integer> inOrderOfIds = adminPorts.iterator();
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory.resolve("ensemble"),
                List.of(Installation.apache(), Installation.underTest()),
                1,
                setup -> setup.adminServer(inOrderOfIds.next())
                        .config("admin.serverAddress", "127.0.0.1")
                        .config("standaloneEnabled", "false"))) {
            ensemble.start(Duration.ofSeconds(60));
            Browser browser = SHARED.get(directory, started -> {
                started.size(1200, 800);
                started.open("http://127.0.0.1:" + adminPorts.get(1) + "/console/");
                started.sees("String(document.body?.innerText)", "Log in to edit");
                started.logIn();
            });
            String notice = "The data version of 1 znode cannot be raised. The leader runs ZooKeeper";

            assertThat(browser.importFile(fileWithCounter(30), "/near"))
                    .contains("Created 1,", notice)
                    .doesNotContain("incomplete", "can repeat");
            assertThat(browser.importFile(fileWithCounter(7_000_000), "/far"))
                    .contains("The import is incomplete", "The sequence counter stays below 7000000", notice);
            SHARED.close();
        }
    }

    private static Path fileWithCounter(int counter) throws IOException {
        return Files.writeString(directory.resolve(counter + ".jsonl"), """
                {"export":1,"root":"/app"}
                {"path":"/","dataVersion":9,"nextSequence":%d,"acl":[{"scheme":"world","id":"anyone","perms":31}]}
                """.formatted(counter));
    }
}
