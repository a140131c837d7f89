package io.paddock.server.runtime.audit;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.read.ListAppender;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.TriggeringPolicyBase;
import ch.qos.logback.core.spi.FilterReply;
import io.paddock.server.runtime.logging.DroppedLines;
import io.paddock.server.runtime.logging.LogQueues;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Marker;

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

        batches.write(EVENTS);

        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .containsExactlyElementsOf(
                        LINES.stream().filter(line -> line.startsWith("ERROR")).toList());
    }

    @Test
    void aFileHasAllLinesAfterABatchAndKeepsImmediateFlush() throws IOException {
        FileAppender<ILoggingEvent> file = new FileAppender<>();
        file.setFile(directory.resolve("audit.log").toString());
        logger.addAppender(started(file));

        batches.write(EVENTS);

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

        batches.write(EVENTS);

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

        batches.write(EVENTS);

        assertThat(ofLogger).hasSize(60).hasToString(ofParent.toString());
        assertThat(ofRoot).isEmpty();
    }

    @Test
    void aTurboFilterSeesEachLineAndOverrulesTheLevel() {
        logger.setLevel(Level.ERROR);
        context.addTurboFilter(new TurboFilter() {
            @Override
            public FilterReply decide(
                    Marker marker, Logger of, Level level, String format, Object[] arguments, Throwable cause) {
                return arguments[0].toString().contains("}333\t") ? FilterReply.ACCEPT : FilterReply.DENY;
            }
        });
        List<ILoggingEvent> events = eventsOf(logger);

        batches.write(EVENTS);

        assertThat(events).singleElement().returns(EVENTS.get(333).line(), ILoggingEvent::getFormattedMessage);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aBlockedAppenderLosesOnlyLinesOfEndedSessions() {
        CompletableFuture<Void> opened = new CompletableFuture<>();
        ListAppender<ILoggingEvent> blocked = new ListAppender<>() {
            @Override
            protected void append(ILoggingEvent event) {
                opened.join();
                super.append(event);
            }
        };
        blocked.start();
        logger.addAppender(blocked);
        LogQueues queues = LogQueues.install(context, 10_000);
        AuditEvent ended =
                new AuditEvent(1L, null, null, AuditEvent.SESSION_END, "/lock", null, null, AuditLog.Result.SUCCESS);
        long droppedBefore = DroppedLines.AUDIT.count();
        try {
            assertThat(batches.isBehind()).isFalse();
            batches.write(
                    EVENTS.stream().flatMap(event -> Stream.of(ended, event)).toList());
            assertThat(batches.isBehind()).isTrue();
        } finally {
            opened.complete(null);
        }
        while (batches.delayMs() > 0) {
            queues.flush();
        }
        queues.flush();

        assertThat(batches.isBehind()).isFalse();
        long dropped = DroppedLines.AUDIT.count() - droppedBefore;
        List<String> lines =
                blocked.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        assertThat(lines)
                .containsSubsequence(EVENTS.stream().map(AuditEvent::line).toList())
                .anyMatch(line -> line.startsWith("Dropped " + dropped + " audit lines and 0 other lines"));
        assertThat(Collections.frequency(lines, ended.line()) + dropped).isEqualTo(EVENTS.size());
        assertThat(blocked.list.get(0).getThreadName())
                .isEqualTo(Thread.currentThread().getName());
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
