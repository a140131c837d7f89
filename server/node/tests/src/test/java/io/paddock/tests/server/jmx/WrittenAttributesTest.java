package io.paddock.tests.server.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.testing.TestServer;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.InvalidAttributeValueException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How the attributes that an operator sets through JMX affect clients. */
class WrittenAttributesTest {

    /** Before the server, which shows itself where there is one. */
    private final MBeanServer beans = ManagementFactory.getPlatformMBeanServer();

    private final TestServer server = TestServer.start();

    @AfterEach
    void stop() {
        server.close();
    }

    private ObjectName name() throws JMException {
        return new ObjectName("org.apache.ZooKeeperService:name0=StandaloneServer_port" + server.port());
    }

    private void set(String attribute, Object value) throws JMException {
        beans.setAttribute(name(), new Attribute(attribute, value));
    }

    /** Null if the client is turned away. */
    private RawClient.Session knock(int timeoutMs) throws IOException {
        try (RawClient client = RawClient.open(server.port())) {
            return client.connect(Requests.connectNew(timeoutMs));
        }
    }

    @Test
    void newSessionsGetTimeoutsWithinTheNewBounds() throws Exception {
        set("MinSessionTimeout", 7_000);
        set("MaxSessionTimeout", 9_000);
        assertThat(FourLetterWord.ask(server.port(), "conf"))
                .contains("minSessionTimeout=7000\nmaxSessionTimeout=9000");
        assertThat(knock(1).timeoutMs()).isEqualTo(7_000);
        assertThat(knock(60_000).timeoutMs()).isEqualTo(9_000);

        set("MaxSessionTimeout", -1);
        assertThat(beans.getAttribute(name(), "MaxSessionTimeout"))
                .as("twenty ticks")
                .isEqualTo(10_000);
    }

    @Test
    void aNewConnectionLimitKeepsExistingConnections() throws Exception {
        try (RawClient first = RawClient.session(server.port())) {
            set("MaxClientCnxnsPerHost", 1);
            try (RawClient second = RawClient.open(server.port())) {
                second.readLimit(Duration.ofSeconds(8)); // Less than what ends any silent connection.
                second.awaitEnd();
            }
            first.ok(Op.EXISTS, Requests.read("/", false));
            set("MaxClientCnxnsPerHost", 0);
            assertThat(knock(5_000)).isNotNull();
        }
    }

    @Test
    void theThrottleForSessionsIsTurnedOnAndOff() throws Exception {
        set("ConnectionTokenFillCount", 0);
        set("ConnectionMaxTokens", 1);
        assertThat(knock(5_000)).isNotNull();
        set("ConnectionDropIncrease", 0.5);
        assertThat(knock(5_000)).as("another change fills no bucket").isNull();
        set("ConnectionMaxTokens", 0);
        assertThat(knock(5_000)).isNotNull();
    }

    @Test
    void aNewLargeRequestLimitAppliesToExistingConnections() throws Exception {
        try (RawClient client = RawClient.session(server.port())) {
            set("LargeRequestMaxBytes", 500_000);
            for (int i = 0; i < 100; i++) { // Each may be in work while what is large changes.
                client.send(Op.SET_DATA, Requests.setData("/", new byte[4_000], -1));
                set("LargeRequestThreshold", i % 2 == 0 ? -1 : 1_000);
            }
            for (int i = 0; i < 100; i++) {
                assertThat(client.receiveReply().err()).isZero();
            }
            client.ok(Op.SET_DATA, Requests.setData("/", new byte[499_000], -1));
            client.send(Op.SET_DATA, Requests.setData("/", new byte[500_000], -1));
            client.awaitEnd();
        }
    }

    @Test
    void anInvalidValueIsRefusedWithTheExpectedRange() throws Exception {
        assertThatThrownBy(() -> set("MaxBatchSize", -1))
                .isInstanceOf(InvalidAttributeValueException.class)
                .hasMessage("MaxBatchSize cannot be -1: expected an int, 0 or more.");
        assertThatThrownBy(() -> set("ConnectionDropIncrease", Double.NaN)).hasMessageContaining("from 0 to 1");
        assertThatThrownBy(() -> set("RequestThrottleDropStale", null)).hasMessageContaining("a boolean");
        assertThatThrownBy(() -> set("MaxSessionTimeout", 50)).hasMessageContaining("a minimum, here 100 ms");
        assertThatThrownBy(() -> set("TickTime", 50)).hasMessageContaining("cannot be set while the server runs");

        Attribute good = new Attribute("MaxBatchSize", 5);
        AttributeList both = new AttributeList(List.of(new Attribute("TickTime", 50), good));
        assertThat(beans.setAttributes(name(), both)).containsExactly(good);
    }
}
