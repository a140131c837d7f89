package io.paddock.tests.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.AccessList;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.WatchEvent;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.tests.tools.scripts.InProcess;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code access}, {@code status} and the doctor say about access policies. */
@Timeout(240)
@Tag("long")
class AccessTest {
    private static final String AUDIT = "mode audit\nend\n";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private final List<EmbeddedServer> servers = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(EmbeddedServer::close);
    }

    @Test
    void theRequestsOfAllServersAreReportedDraftedAndExplained() throws Exception {
        start(AUDIT, AUDIT);
        for (int id = 0; id < 2; id++) {
            try (Client client = Client.builder("127.0.0.1:" + ports.get(id))
                    .auth("digest", "ann:secret")
                    .open()) {
                client.blocking().create(NewNode.persistent("/é&" + id));
            }
        }
        String hash = AccessList.digestId("ann", "secret").substring("ann:".length());
        assertThat(paddock("access")).startsWith("3 ").contains("digest:ann", "/é&0", "/é&1");
        assertThat(paddock("access --json"))
                .startsWith("3 {")
                .contains("digest:ann")
                .doesNotContain(hash);
        assertThat(paddock("access --draft --ignore ip:127.0.0.0/8"))
                .startsWith("3 ")
                .contains("grants nothing");
        assertThat(paddock("access --draft --app a=ip:host")).startsWith("2 ");
        assertThat(paddock("access --draft --json")).startsWith("2 ").contains("excludes --explain and --json");
        String draft = paddock("access --draft");
        assertThat(draft).startsWith("0 mode audit");

        install(draft.substring(2).replace("audit", "enforce"), "policy: enforce", 0, 1);
        assertThat(paddock("access")).startsWith("0 ").contains("allows everything");
        assertThat(paddock("access --explain write /é&1/x digest:ann ip:127.0.0.1"))
                .startsWith("0 ")
                .contains("line 5: grant /é&1 ip:127.0.0.1 cdrw");
        assertThat(paddock("access --explain read /é&1 ip:10.0.0.1"))
                .startsWith("3 ")
                .contains("no grant");
        assertThat(paddock("access --explain steal / ip:10.0.0.1"))
                .startsWith("1 ")
                .contains("must be one of");
        assertThat(paddock("access --draft")).startsWith("1 ").contains("what it has refused");
        assertThat(paddock("doctor --json 127.0.0.1:" + ports.get(0)))
                .contains("treeBytes")
                .doesNotContain("open-acl", "access-policy");
    }

    @Test
    void theNextApplicationIsDraftedIntoTheEnforcedPolicy() throws Exception {
        String kept = "mode enforce # since May\ngrant /old digest:" + AccessList.digestId("old", "secret")
                + " cdrw\ngrant /old \"x509:CN=old, O=Shop\" r\naudit ip:127.0.0.1\n";
        start(kept + "end\n", kept + "end\n");
        try (Client client = Client.builder("127.0.0.1:" + ports.get(1)).open()) {
            client.blocking().create(NewNode.persistent("/next"));
        }
        String draft = paddock("access --draft");
        assertThat(draft)
                .startsWith("0 " + kept)
                .contains("\ngrant /next ip:127.0.0.1 cdrw\n", "has observed for 0 h", "line 3: the identity never")
                .doesNotContain("not seen");
        assertThat(paddock("access --explain read /old x509:CN=old, O=Shop"))
                .startsWith("3 ")
                .contains("no grant", "write x509:CN=old,O=Shop");
        assertThat(paddock("doctor --json " + folder.resolve("0/zoo.cfg"))).contains("An audit line", "line 3");

        install(policyIn(draft), "policy: enforce", 0, 1);
        Eventually.eventually(PATIENCE, () -> assertThat(paddock("access")).startsWith("0 "));
        assertThat(policyIn(paddock("access --draft")))
                .containsOnlyOnce("grant /next")
                .containsOnlyOnce("server 0 has observed");

        install("", "reload failed", 0, 1);
        assertThat(paddock("access --draft")).startsWith("1 ").contains("Run this command on a server");
    }

    @Test
    void aDraftWithoutTheFileKeepsTheGrantsAndNetworks() throws Exception {
        String kept = "mode audit\nnetwork 127.0.0.1\nnetwork ::1\ngrant \"/a b\" ip:10.0.0.1 r\n";
        start(kept + "end", kept + "end");
        install("", "reload failed", 0, 1);

        assertThat(policyIn(paddock("access --draft"))).startsWith(kept);
    }

    @Test
    void aMissingParentFailsTheReportButNotTheDraft() throws Exception {
        String policy = "mode audit\ngrant /apps/a ip:10.0.0.1 cdrw\ngrant /b ip:127.0.0.1 cdrw\nend\n";
        start(policy, policy);
        try (Client client = Client.builder("127.0.0.1:" + ports.get(0)).open()) {
            client.blocking().create(NewNode.persistent("/b"));
        }

        assertThat(paddock("access --draft"))
                .startsWith("0 ")
                .containsSubsequence("\nend\n", "# Warning: /apps does not exist");
        assertThat(paddock("access")).startsWith("3 ").contains("allows everything", "/apps does not exist");
    }

    @Test
    void aWatcherLearnsOfDroppedEventsAfterACorrection() throws Exception {
        String typo = "mode enforce\ngrant /onw ip:127.0.0.1 r\nend\n";
        start(typo, typo);
        String address = "127.0.0.1:" + ports.get(0);
        List<WatchEvent.Kind> events = new CopyOnWriteArrayList<>();
        try (Client client = Client.builder(address).open();
                Client admin =
                        Client.builder(address).auth("digest", "super:power").open()) {
            client.blocking().addWatch("/", AddWatchMode.PERSISTENT_RECURSIVE, event -> events.add(event.kind()));
            admin.blocking().create(NewNode.persistent("/own"));
            client.blocking().exists("/"); // A replay would now begin after the dropped event.
            install(typo.replace("onw", "own"), "policy: enforce", 0);

            Eventually.eventually(PATIENCE, () -> assertThat(events).contains(WatchEvent.Kind.EVENTS_MISSED));
        }
    }

    /** Omits the exit code and standard error. */
    private static String policyIn(String output) {
        return output.substring(2, output.indexOf("\nend\n")) + "\nend\n";
    }

    @Test
    void differingMissingAndUnusablePoliciesAreFlagged() throws Exception {
        start(AUDIT, "mode enforce\nend\n", null);
        install("mode audit\ngrant /a\nend\n", "reload failed", 0);

        for (String command : List.of("status", "access", "doctor --json 127.0.0.1:" + ports.get(0))) {
            Eventually.eventually(
                    PATIENCE,
                    () -> assertThat(paddock(command))
                            .doesNotStartWith("0 ")
                            .contains(
                                    "policies differ",
                                    "restricts the clients of server 2",
                                    "server 0 cannot be loaded"));
        }
        assertThat(paddock("doctor --json " + folder.resolve("0/zoo.cfg")))
                .startsWith("2 ")
                .contains("line 2: expected grant");
    }

    private void start(String... policies) throws Exception {
        StringBuilder common = new StringBuilder("initLimit=10\nsyncLimit=5\nadmin.enableServer=false\n");
        common.append("authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider\n");
        common.append("DigestAuthenticationProvider.superDigest=").append(AccessList.digestId("super", "power"));
        for (int id = 0; id < policies.length; id++) {
            ports.add(FreePorts.one());
            common.append(
                    "\nserver.%d=127.0.0.1:%d:%d;%d".formatted(id, FreePorts.one(), FreePorts.one(), ports.get(id)));
        }
        for (int id = 0; id < policies.length; id++) {
            Path data = Files.createDirectory(folder.resolve(Integer.toString(id)));
            Files.writeString(data.resolve("myid"), Integer.toString(id));
            String key = policies[id] == null
                    ? ""
                    : "\naccessPolicyFile=" + Files.writeString(data.resolve("policy"), policies[id]);
            Path config = Files.writeString(data.resolve("zoo.cfg"), common + "\ndataDir=" + data + key);
            servers.add(EmbeddedServer.start(
                    Configuration.of(config).withoutSystemProperties().set("paddock.leaderSilenceMs", "10000")));
        }
        for (EmbeddedServer server : servers) {
            server.awaitServing(PATIENCE);
        }
    }

    /** Waits for a change, because the previous policy can have the expected mode too. */
    private void install(String policy, String expected, int... ids) throws Exception {
        for (int id : ids) {
            String before = policyLine(id);
            // A server that read a half-written file would report a failed reload, which is a change too.
            Path next = Files.writeString(folder.resolve(id + "/policy.next"), policy);
            Files.move(next, folder.resolve(id + "/policy"), StandardCopyOption.ATOMIC_MOVE);
            Eventually.eventually(
                    PATIENCE,
                    () -> assertThat(policyLine(id)).isNotEqualTo(before).contains(expected));
        }
    }

    private String policyLine(int id) throws Exception {
        return FourLetterWord.ask(ports.get(id), "peer")
                .lines()
                .filter(line -> line.startsWith("Access policy: "))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the exit code and the output. A space after a comma does not end an argument. */
    private String paddock(String command) throws InterruptedException {
        Map<String, String> environment =
                Map.of("ZOO_AUTH", "digest super:power", "PADDOCK_CONFIG", folder + "/0/zoo.cfg");
        Outcome outcome = InProcess.merged(environment, command.split("(?<!,) ", -1));
        return outcome.exitCode() + " " + outcome.out();
    }
}
