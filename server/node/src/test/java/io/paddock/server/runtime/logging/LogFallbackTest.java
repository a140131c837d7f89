package io.paddock.server.runtime.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.joran.spi.JoranException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogFallbackTest {

    private static final String ROOT = "<root level='INFO'><appender-ref ref='A'/></root>";
    private static final String CONDITIONAL_ROOT = "<if condition='true'><then>" + ROOT + "</then></if>";

    @TempDir
    Path directory;

    private final LoggerContext context = new LoggerContext();
    private final Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Logger audit = context.getLogger(DroppedLines.AUDIT_LOGGER);
    private LogQueues queues;

    @AfterEach
    void stopAppenders() {
        context.stop();
    }

    @Test
    void aSkippedRootGetsTheConsoleBehindAQueueAtLevelInfo() throws Exception {
        start(appender("A", "log") + CONDITIONAL_ROOT);
        assertRootHasOnlyTheFallback();
        assertThat(root.getLevel()).isEqualTo(Level.INFO);
        assertThat(audit.iteratorForAppenders()).isExhausted();
        assertThat(LogFallback.hasAppender(audit)).isTrue();
    }

    @Test
    void anAppenderThatSharesItsFileWithAnUnusedOneIsReplaced() throws Exception {
        start(appender("unused", "log") + appender("A", "log") + ROOT);
        assertRootHasOnlyTheFallback();
    }

    @Test
    void anAppenderThatCannotOpenItsFileIsReplacedAlsoBehindAnAsyncAppender() throws Exception {
        start(appender("B", "logback.xml/log")
                + "<appender name='A' class='ch.qos.logback.classic.AsyncAppender'><appender-ref ref='B'/></appender>"
                + ROOT);
        assertThat(root.iteratorForAppenders()).toIterable().hasSize(2);
        assertThat(LogFallback.hasAppender(audit)).isTrue();
    }

    @Test
    void anAuditLoggerWithoutItsAppenderWritesToTheLog() throws Exception {
        start(appender("A", "log") + ROOT + "<logger name='" + audit.getName()
                + "' additivity='false'><appender-ref ref='missing'/></logger>");
        audit.info("operation=create");
        queues.flush();
        assertThat(Files.readString(directory.resolve("log")))
                .contains("leaves the audit log without a working appender", "operation=create");
        assertThat(root.iteratorForAppenders()).toIterable().hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<root level='INFO'/>", "<unknown>causes a warning</unknown><root level='OFF'/>"})
    void aLogThatIsSwitchedOffStaysOff(String elements) throws Exception {
        start(elements);
        assertThat(root.iteratorForAppenders()).isExhausted();
        assertThat(audit.iteratorForAppenders()).isExhausted();
    }

    @Test
    void theFallbackComesAndGoesWithReloads() throws Exception {
        start(appender("A", "log") + ROOT);
        load(appender("A", "log") + CONDITIONAL_ROOT);
        assertRootHasOnlyTheFallback();
        load(appender("A", "log") + ROOT);
        assertThat(root.iteratorForAppenders())
                .toIterable()
                .singleElement()
                .returns("A", queue -> ((QueuedAppender) queue).target().getName());
    }

    private void assertRootHasOnlyTheFallback() {
        assertThat(root.iteratorForAppenders())
                .toIterable()
                .singleElement()
                .returns("FALLBACK", queue -> ((QueuedAppender) queue).target().getName());
    }

    private String appender(String name, String file) {
        return "<appender name='" + name + "' class='ch.qos.logback.core.FileAppender'><file>" + directory + "/" + file
                + "</file><encoder><pattern>%m%n</pattern></encoder></appender>";
    }

    private void start(String elements) throws IOException, JoranException {
        context.setMDCAdapter(new LogbackMDCAdapter());
        load(elements);
        queues = LogQueues.install(context, 1 << 20);
        LogFallback.install(context, null, queues);
    }

    private void load(String elements) throws IOException, JoranException {
        Path file = directory.resolve("logback.xml");
        Files.writeString(file, "<configuration>" + elements + "</configuration>");
        context.reset();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(file.toFile());
    }
}
