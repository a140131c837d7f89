package io.paddock.server.runtime.audit;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.turbo.MarkerFilter;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.read.ListAppender;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.TriggeringPolicyBase;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A batch of events reaches the same appenders, in the same format, as events that are logged one by one. */
class LogbackBatchesTest {

    /** More than one batch; each tenth has failed. */
    private static final List<AuditEvent> EVENTS = IntStream.range(0, 600)
            .mapToObj(i -> new AuditEvent(
                    null,
                    null,
                    null,
                    "delete",
                    "/{}" + i,
                    null,
                    null,
                    i % 10 == 0 ? AuditLog.Result.FAILURE : AuditLog.Result.SUCCESS))
            .toList();

    private static final List<String> LINES = EVENTS.stream()
            .map(event -> (event.result() == AuditLog.Result.FAILURE ? "ERROR" : "INFO") + " Caller@7 " + event.line())
            .toList();

    @TempDir
    private Path directory;

    private final LoggerContext context = new LoggerContext();
    private final Logger logger = context.getLogger("some.audit.Log");
    private final Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    private final LogbackBatches batches = new LogbackBatches(logger, new StackTraceElement("Caller", "call", null, 7));

    @BeforeEach
    void start() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.start();
    }

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    void theConsoleGetsWhatItsFilterLetsPass() {
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        ThresholdFilter errors = new ThresholdFilter();
        errors.setLevel("ERROR");
        errors.start();
        console.addFilter(errors);
        root.addAppender(started(console));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        console.setOutputStream(out);

        assertThat(batches.tryWrite(EVENTS)).isTrue();

        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .containsExactlyElementsOf(
                        LINES.stream().filter(line -> line.startsWith("ERROR")).toList());
    }

    @Test
    void aFileHasAllLinesAfterABatchAndKeepsImmediateFlush() throws IOException {
        FileAppender<ILoggingEvent> file = new FileAppender<>();
        file.setFile(directory.resolve("audit.log").toString());
        logger.addAppender(started(file));

        batches.tryWrite(EVENTS);

        assertThat(Files.readAllLines(directory.resolve("audit.log"))).isEqualTo(LINES);
        assertThat(file.isImmediateFlush()).isTrue();
    }

    @Test
    void aFileThatRollsOverWithinABatchLosesNoLine() throws IOException {
        RollingFileAppender<ILoggingEvent> file = new RollingFileAppender<>();
        file.setFile(directory.resolve("audit.log").toString());
        FixedWindowRollingPolicy rolling = new FixedWindowRollingPolicy();
        rolling.setContext(context);
        rolling.setParent(file);
        rolling.setFileNamePattern(directory.resolve("audit.%i").toString());
        rolling.start();
        file.setRollingPolicy(rolling);
        TriggeringPolicyBase<ILoggingEvent> atOneLine = new TriggeringPolicyBase<>() {
            @Override
            public boolean isTriggeringEvent(File active, ILoggingEvent event) {
                return event.getFormattedMessage().contains("}333\t");
            }
        };
        atOneLine.start();
        file.setTriggeringPolicy(atOneLine);
        logger.addAppender(started(file));

        batches.tryWrite(EVENTS);

        assertThat(Files.readAllLines(directory.resolve("audit.1"))).isEqualTo(LINES.subList(0, 333));
        assertThat(Files.readAllLines(directory.resolve("audit.log"))).isEqualTo(LINES.subList(333, 600));
    }

    @Test
    void levelsAndAdditivityHold() {
        Logger parent = context.getLogger("some.audit");
        parent.setLevel(Level.WARN);
        parent.setAdditive(false);
        List<ILoggingEvent> ofLogger = eventsOf(logger);
        List<ILoggingEvent> ofParent = eventsOf(parent);
        List<ILoggingEvent> ofRoot = eventsOf(root);

        batches.tryWrite(EVENTS);

        assertThat(ofLogger).hasSize(60).isEqualTo(ofParent);
        assertThat(ofRoot).isEmpty();
    }

    @Test
    void aTurboFilterIsNotBypassed() {
        context.addTurboFilter(new MarkerFilter());
        List<ILoggingEvent> events = eventsOf(logger);

        assertThat(batches.tryWrite(EVENTS)).isFalse();
        assertThat(events).isEmpty();
    }

    private static List<ILoggingEvent> eventsOf(Logger of) {
        ListAppender<ILoggingEvent> appender = new ListAppender<>();
        appender.start();
        of.addAppender(appender);
        return appender.list;
    }

    private OutputStreamAppender<ILoggingEvent> started(OutputStreamAppender<ILoggingEvent> appender) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%p %C@%L %m%n");
        encoder.start();
        appender.setContext(context);
        appender.setName("some");
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }
}
