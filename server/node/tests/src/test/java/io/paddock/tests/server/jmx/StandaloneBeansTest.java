package io.paddock.tests.server.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the MBeans of standalone Paddock and ZooKeeper servers after the same client operations on each. */
@Tag("long")
class StandaloneBeansTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String SERVER = "name0=StandaloneServer_port#";
    private static final String CONNECTION = SERVER + ",name1=Connections,name2=127.0.0.1,name3=0x#";

    /** What differs from one server, or one start, to the next. */
    private static final List<String> OF_THE_MOMENT = List.of(
            "ClientPort",
            "Version",
            "PacketsReceived",
            "PacketsSent",
            "StartTime",
            "StartedTime",
            "LastResponseTime",
            "SessionId",
            "SourceIP",
            "MinRequestLatency",
            "AvgRequestLatency",
            "MaxRequestLatency",
            "MinLatency",
            "AvgLatency",
            "MaxLatency",
            "LastLatency",
            "TxnLogElapsedSyncTime",
            "DataDirSize",
            "LogDirSize");

    @TempDir
    private static Path directory;

    private static ServerProcess apache;
    private static ServerProcess ours;
    private static RawClient apachesClient;
    private static RawClient ourClient;

    @BeforeAll
    static void startServers() throws IOException {
        apache = startWithLongSessions(Installation.apache(), "apache");
        ours = startWithLongSessions(Installation.underTest(), "ours");
        apachesClient = client(apache);
        ourClient = client(ours);
    }

    /** The two clients never ping, and have to outlast all tests. */
    private static ServerProcess startWithLongSessions(Installation installation, String name) throws IOException {
        return ServerSetup.of(installation, directory.resolve(name))
                .config("minSessionTimeout", "600000")
                .config("maxSessionTimeout", "600000")
                .start();
    }

    private static RawClient client(ServerProcess server) throws IOException {
        RawClient client = RawClient.session(server.port());
        client.call(Op.CREATE, Requests.create("/a", null, 0));
        client.call(Op.CREATE, Requests.create("/eph", null, 1));
        client.call(Op.GET_DATA, Requests.read("/a", true));
        return client;
    }

    @AfterAll
    static void stopServers() throws IOException {
        apachesClient.close();
        ourClient.close();
        apache.close();
        ours.close();
    }

    @Test
    void anAttachingToolFindsTheBeansWhenJavaHandlesNoSignals() throws Exception {
        try (ServerProcess server = ServerSetup.of(Installation.underTest(), directory.resolve("no-signals"))
                .jvm("-Xrs")
                .start()) {
            assertThat(ObservedMBean.ask(server, ObservedMBean::all)).containsKey(SERVER);
        }
    }

    @Test
    void connectionsAreShownInAnMBeanServerThatAnAgentCreatedBeforeMain() throws Exception {
        try (ServerProcess server = ServerSetup.of(Installation.underTest(), directory.resolve("agent"))
                .jvm("-Dcom.sun.management.jmxremote", "-Djava.rmi.server.hostname=127.0.0.1")
                .start()) {
            try (RawClient client = RawClient.session(server.port())) {
                awaitLastOperation(server, "SESS");
                client.call(Op.GET_DATA, Requests.read("/", false));
                awaitLastOperation(server, "GETD");
            }
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(ObservedMBean.ask(server, ObservedMBean::all))
                            .doesNotContainKey(CONNECTION));
        }
    }

    private static void awaitLastOperation(ServerProcess server, String operation) {
        Eventually.eventually(
                LIMIT,
                () -> assertThat(ObservedMBean.ask(server, ObservedMBean::all))
                        .hasEntrySatisfying(
                                CONNECTION,
                                bean -> assertThat(bean.values()).containsEntry("LastOperation", operation)));
    }

    @Test
    void eachBeanHasZooKeepersNameAttributesAndOperations() throws IOException, JMException {
        assertThat(shapes(ObservedMBean.ask(ours, ObservedMBean::all)))
                .containsExactlyEntriesOf(shapes(ObservedMBean.ask(apache, ObservedMBean::all)))
                .hasSize(3);
    }

    private static Map<String, String> shapes(Map<String, ObservedMBean> beans) {
        Map<String, String> shapes = new TreeMap<>();
        beans.forEach((name, bean) -> shapes.put(name, bean.shape()));
        return shapes;
    }

    @Test
    void writableAttributesAreASubsetOfZooKeepersAndTheManualNamesThemAll() throws IOException, JMException {
        List<String> here = writable(ours);
        List<String> there = writable(apache);

        assertThat(here).hasSize(18).isSubsetOf(there);
        Path docs = Path.of(System.getProperty("paddock.root"), "docs");
        assertThat(docs.resolve("operations/reference.md")).content().contains(here);
        assertThat(docs.resolve("internals/admin-interfaces.md"))
                .content()
                .contains(there.stream().filter(name -> !here.contains(name)).toList());
    }

    private static List<String> writable(ServerProcess process) throws IOException, JMException {
        ObjectName name = new ObjectName("org.apache.ZooKeeperService:name0=StandaloneServer_port" + process.port());
        return Stream.of(ObservedMBean.ask(process, server -> server.getMBeanInfo(name))
                        .getAttributes())
                .filter(MBeanAttributeInfo::isWritable)
                .map(MBeanAttributeInfo::getName)
                .toList();
    }

    @Test
    void attributeValuesMatchZooKeepers() throws IOException, JMException {
        Map<String, ObservedMBean> apaches = ObservedMBean.ask(apache, ObservedMBean::all);
        ObservedMBean.ask(ours, ObservedMBean::all)
                .forEach((name, bean) ->
                        assertThat(lasting(bean)).as(name).containsExactlyEntriesOf(lasting(apaches.get(name))));
    }

    private static Map<String, Object> lasting(ObservedMBean bean) {
        Map<String, Object> values = new TreeMap<>(bean.values());
        values.keySet().removeAll(OF_THE_MOMENT);
        return values;
    }

    @Test
    void aConnectionBeanMatchesItsSession() throws IOException, JMException {
        Map<String, Object> values =
                ObservedMBean.ask(ours, ObservedMBean::all).get(CONNECTION).values();
        assertThat(values).containsEntry("EphemeralNodes", List.of("/eph")).containsEntry("LastOperation", "GETD");
        assertThat(values.get("SessionId"))
                .isEqualTo("0x" + Long.toHexString(ourClient.session().id()));
    }

    @Test
    void anOperatorTerminatesASession() throws IOException, JMException {
        try (RawClient victim = RawClient.session(ours.port())) {
            victim.call(Op.CREATE, Requests.create("/victim", null, 1));
            String name = "org.apache.ZooKeeperService:name0=StandaloneServer_port" + ours.port()
                    + ",name1=Connections,name2=127.0.0.1,name3=0x"
                    + Long.toHexString(victim.session().id());
            ObservedMBean.ask(ours, server -> server.invoke(new ObjectName(name), "terminateSession", null, null));
            victim.awaitEnd();
            assertThat(ours.ask("dump")).doesNotContain("/victim");
            Eventually.eventually(Duration.ofSeconds(20), () -> {
                boolean there = ObservedMBean.ask(ours, server -> server.isRegistered(new ObjectName(name)));
                assertThat(there).isFalse();
            });
        }
    }
}
