package io.paddock.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogShortcutTest {
    private static final Path SHIPPED = Path.of(System.getProperty("paddock.root"), "conf/logback.xml");

    @TempDir
    Path conf;

    @BeforeEach
    void install() throws IOException {
        Files.copy(SHIPPED, conf.resolve("logback.xml"));
    }

    @Test
    void theShippedFileIsKnownAndMeansWhatIsSetUp() throws Exception {
        assertThat(applies(Set.of("zookeeper.log.dir"), Set.of("PATH"))).isTrue();
        LoggerContext read = new LoggerContext();
        JoranConfigurator reader = new JoranConfigurator();
        reader.setContext(read);
        reader.doConfigure(SHIPPED.toFile());
        ShippedLog known = new ShippedLog();
        known.initialize();
        assertThat(traits((LoggerContext) known.getLoggerFactory()))
                .contains("CONSOLE")
                .isEqualTo(traits(read));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"logback.configurationFile", "logback.debug", "slf4j.provider", "zookeeper.console.threshold"})
    void aWordOfTheOperatorIsLeftToLogback(String name) throws IOException {
        assertThat(applies(Set.of(name), Set.of())).isFalse();
        assertThat(applies(Set.of(), Set.of(name))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "logback.xml",
                "logback-test.xml",
                "META-INF/services/ch.qos.logback.classic.spi.Configurator",
                "META-INF/services/org.slf4j.spi.SLF4JServiceProvider"
            })
    void soIsAFileOfTheOperator(String name) throws IOException {
        Files.createDirectories(conf.resolve(name).getParent());
        Files.writeString(conf.resolve(name), "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        assertThat(applies(Set.of(), Set.of())).isFalse();
    }

    private boolean applies(Set<String> properties, Set<String> environment) throws IOException {
        URL logback = LoggerContext.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {logback, conf.toUri().toURL()}, null)) {
            return LogShortcut.applies(loader, properties, environment);
        }
    }

    private static List<Object> traits(LoggerContext context) {
        List<Object> traits = new ArrayList<>();
        for (Logger logger : context.getLoggerList()) {
            traits.add(logger.getName() + " " + logger.getLevel());
            logger.iteratorForAppenders().forEachRemaining(appender -> {
                ConsoleAppender<ILoggingEvent> console = (ConsoleAppender<ILoggingEvent>) appender;
                traits.addAll(List.of(
                        console.getName(),
                        console.getTarget(),
                        console.isStarted(),
                        console.isImmediateFlush(),
                        ((PatternLayoutEncoder) console.getEncoder()).getPattern()));
                for (Level level : List.of(Level.DEBUG, Level.INFO)) {
                    traits.add(console.getFilterChainDecision(new LoggingEvent("", logger, level, "", null, null)));
                }
            });
        }
        return traits;
    }
}
