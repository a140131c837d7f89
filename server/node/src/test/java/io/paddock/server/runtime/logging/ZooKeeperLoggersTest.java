package io.paddock.server.runtime.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.read.ListAppender;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZooKeeperLoggersTest {

    private static final String PEER_PORT = "io.paddock.server.peerport.PeerPort";

    private final LoggerContext context = new LoggerContext();

    @AfterEach
    void stop() {
        context.stop();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            org.apache=DEBUG                                                    | DEBUG
            org.apache.zookeeper=DEBUG                                          | DEBUG
            org.apache=ERROR,org.apache.zookeeper=INFO                          | INFO
            org.apache.zookeeper=ERROR,org.apache.zookeeper.server.quorum=TRACE | TRACE
            org.apache.zookeeper.server.persistence=TRACE                       | WARN
            org.apache.zookeeper.server=DEBUG,io.paddock=ERROR                  | ERROR
            org.apache.zookeeper=DEBUG,io.paddock.server.storage=ERROR          | DEBUG
            """)
    void aLevelAppliesToTheMatchingPackagesUnlessTheyHaveTheirOwn(String levels, String expected)
            throws JoranException {
        configure(levels.replaceAll("([^,=]+)=(\\w+),?", "<logger name='$1' level='$2'/>"));
        ZooKeeperLoggers.install(context);
        assertThat(context.getLogger(PEER_PORT).getEffectiveLevel()).isEqualTo(Level.toLevel(expected));
    }

    @Test
    void appendersAndAdditivityApplyToo() throws JoranException {
        configure("""
                <appender name="own" class="ch.qos.logback.core.read.ListAppender"/>
                <logger name="org.apache.zookeeper" additivity="false"><appender-ref ref="own"/></logger>
                """);
        ZooKeeperLoggers.install(context);
        context.getLogger(PEER_PORT).warn("hello");
        assertThat(messages("org.apache.zookeeper", "own")).containsExactly("hello");
        assertThat(messages("ROOT", "root")).isEmpty();
    }

    @Test
    void aReloadedConfigurationAppliesAgain() throws JoranException {
        configure("<logger name='org.apache.zookeeper' level='INFO'/>");
        ZooKeeperLoggers.install(context);
        context.reset();
        configure("<logger name='org.apache.zookeeper' level='DEBUG'/>");
        assertThat(context.getLogger(PEER_PORT).getEffectiveLevel()).isEqualTo(Level.DEBUG);
    }

    @Test
    void onlyLoggersWithoutAnEquivalentAreWarnedAbout() throws JoranException {
        configure("""
                <logger name="org.apache.zookeeper.audit.Slf4jAuditLogger" level="INFO"/>
                <logger name="org.apache.zookeeper.server" level="INFO"/>
                <logger name="org.apache.zookeeper.server.NIOServerCnxn" level="OFF"/>
                """);
        ZooKeeperLoggers.install(context);
        assertThat(messages("ROOT", "root"))
                .singleElement()
                .asString()
                .contains("[org.apache.zookeeper.server.NIOServerCnxn]", "io.paddock");
    }

    private List<String> messages(String logger, String appender) {
        return ((ListAppender<ILoggingEvent>) context.getLogger(logger).getAppender(appender))
                .list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private void configure(String loggers) throws JoranException {
        String xml = "<configuration><appender name='root' class='ch.qos.logback.core.read.ListAppender'/>" + loggers
                + "<root level='WARN'><appender-ref ref='root'/></root></configuration>";
        context.setMDCAdapter(new LogbackMDCAdapter());
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
    }
}
