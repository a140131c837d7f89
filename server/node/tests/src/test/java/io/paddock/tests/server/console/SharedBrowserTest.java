package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SharedBrowserTest {

    @Test
    void aPageThatHangsFailsOnlyOneTest(@TempDir Path directory) throws Exception {
        assumeTrue(Browser.isInstalled(), "needs Chromium or Chrome in /usr/bin");
        SharedBrowser shared = new SharedBrowser();
        try {
            Browser first = shared.get(directory, started -> {});
            assertThat(shared.get(directory, started -> {})).isSameAs(first);
            first.value("setTimeout(() => { while (true); })");

            shared.testFailed(null, new AssertionError("timeout"));

            Browser second = shared.get(directory, started -> started.value("globalThis.prepared = true"));
            assertThat(second).isNotSameAs(first);
            assertThat(second.value("prepared")).isEqualTo("true");
        } finally {
            shared.close();
        }
    }
}
