package io.paddock.tests.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * One browser for the tests of a class, used only by their thread. A failed test can leave an open dialog or a busy page, so the next test
 * gets a new browser.
 */
final class SharedBrowser implements TestWatcher {

    private Browser browser;

    /** Returns the running browser, or starts one with a new profile in the directory and passes it to the setup. */
    Browser get(Path directory, Consumer<Browser> setup) throws IOException, InterruptedException {
        if (browser == null) {
            browser = new Browser(Files.createTempDirectory(directory, "profile"));
            setup.accept(browser);
        }
        return browser;
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        Browser failed = browser;
        browser = null;
        if (failed != null) {
            failed.complaints().forEach(complaint -> cause.addSuppressed(new AssertionError(complaint)));
            failed.kill();
        }
    }

    /** Fails if a page has reported an error. */
    void close() {
        if (browser != null) {
            browser.close();
            assertThat(browser.complaints()).isEmpty();
        }
    }
}
