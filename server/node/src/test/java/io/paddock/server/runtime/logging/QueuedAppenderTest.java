package io.paddock.server.runtime.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QueuedAppenderTest {

    /** Blocks until it is opened. */
    private static final class Pipe extends UnsynchronizedAppenderBase<ILoggingEvent> {
        final CompletableFuture<Void> opened = new CompletableFuture<>();
        final List<ILoggingEvent> events = Collections.synchronizedList(new ArrayList<>());

        @Override
        protected void append(ILoggingEvent event) {
            opened.join();
            events.add(event);
        }

        List<String> lines() {
            return events.stream().map(ILoggingEvent::getFormattedMessage).toList();
        }
    }

    private final LoggerContext context = new LoggerContext();
    private final Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Logger audit = context.getLogger(DroppedLines.AUDIT_LOGGER);
    private final Pipe pipe = new Pipe();

    @BeforeEach
    void start() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.start();
        pipe.setName("PIPE");
        pipe.start();
    }

    @AfterEach
    void stop() {
        pipe.opened.complete(null);
        context.stop();
    }

    @Test
    void aBlockedAppenderStopsNoCallerAndLaterSaysHowManyLinesAreMissing() {
        QueuedAppender queue = attachQueue();
        long droppedBefore = DroppedLines.ORDINARY.count();
        IntStream.range(0, 1000).forEach(i -> root.debug("ordinary {}", i));
        root.error("fatal");
        IntStream.range(0, 1000).forEach(i -> root.info("ordinary {}", i));
        assertThat(queue.isAuditBehind()).isFalse();
        IntStream.range(0, 1000).forEach(i -> audit.info("audit {}", i));
        assertThat(queue.isAuditBehind()).isTrue();

        pipe.opened.complete(null);
        flush(queue);
        root.debug("again");
        flush(queue);

        long dropped = 2000 - count("ordinary ");
        assertThat(queue.isAuditBehind()).isFalse();
        assertThat(count("audit ")).isEqualTo(1000);
        assertThat(dropped).isPositive().isEqualTo(DroppedLines.ORDINARY.count() - droppedBefore);
        assertThat(pipe.lines())
                .contains("fatal")
                .endsWith(
                        "Dropped 0 audit lines and " + dropped
                                + " other lines, because log appender PIPE was blocked or too slow",
                        "again");
    }

    @Test
    void oneAuditLineThatStaysUnwrittenHoldsWritesUntilAReloadReplacesTheAppender() {
        QueuedAppender queue = attachQueue();
        audit.info("audit");
        while (!queue.isAuditBehind()) {
            queue.flush(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(50));
        }
        context.reset();
        assertThat(queue.isAuditBehind()).isFalse();
    }

    @Test
    void aWorkingAppenderGetsAllOfABurstThatExceedsTheQueue() {
        QueuedAppender queue = attachQueue();
        pipe.opened.complete(null);
        List<String> lines = IntStream.range(0, 1000).mapToObj(i -> "line " + i).toList();
        lines.forEach(root::debug);
        flush(queue);
        assertThat(pipe.lines()).isEqualTo(lines);
    }

    @Test
    void loggersShareTheQueueOfTheirAppenderAndLinesKeepTheirThreadAndCaller() {
        root.addAppender(pipe);
        audit.addAppender(pipe);
        LogQueues.install(context, 10_000);
        root.info("queued");
        assertThat(root.getAppender("PIPE")).isInstanceOf(QueuedAppender.class).isSameAs(audit.getAppender("PIPE"));

        pipe.opened.complete(null);
        QueuedAppender queue = (QueuedAppender) root.getAppender("PIPE");
        context.stop();
        flush(queue);

        assertThat(pipe.isStarted()).isFalse();
        assertThat(pipe.events).singleElement().satisfies(event -> {
            assertThat(event.getThreadName()).isEqualTo(Thread.currentThread().getName());
            assertThat(event.getCallerData()[0].getClassName()).isEqualTo(QueuedAppenderTest.class.getName());
        });
    }

    private QueuedAppender attachQueue() {
        QueuedAppender queue = new QueuedAppender(context, pipe, 10_000);
        queue.start();
        root.addAppender(queue);
        return queue;
    }

    private static void flush(QueuedAppender queue) {
        queue.flush(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
    }

    private long count(String prefix) {
        return pipe.lines().stream().filter(line -> line.startsWith(prefix)).count();
    }
}
