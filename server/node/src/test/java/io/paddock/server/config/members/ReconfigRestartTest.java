package io.paddock.server.config.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.paddock.common.protocol.Reconfig;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.MemberChange;
import io.paddock.server.ensemble.MemberRules;
import io.paddock.server.ensemble.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server starts with every list that a reconfig has committed. {@code -Dreconfig.seeds} sets the number of random requests. */
class ReconfigRestartTest {

    private static final String TWO = "server.1=127.0.0.1:11:12;13\nserver.2=127.0.0.1:21:22;23\n";
    private static final Ensemble BEFORE = EnsembleText.read(TWO);
    private static final long VERSION = 0x1_0000_0007L;

    @TempDir
    Path directory;

    @Test
    @Tag("long")
    void aStartAcceptsEveryListThatAReconfigAccepts() throws IOException {
        int accepted = 0;
        int seeds = Integer.getInteger("reconfig.seeds", 600);
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(seed * 0x9E37_79B9L);
            String keys =
                    "multiAddress.enabled=" + random.nextBoolean() + "\nstandaloneEnabled=" + random.nextBoolean();
            Reconfig request = request(random);
            MemberRules rules = rules(keys);
            Ensemble next;
            try {
                next = MemberChange.apply(BEFORE, request, VERSION, rules);
            } catch (IllegalArgumentException refused) {
                continue;
            }
            accepted++;
            assertThat(EnsembleText.write(EnsembleText.read(EnsembleText.write(next))))
                    .isEqualTo(EnsembleText.write(next));
            for (Peer peer : next.peers()) {
                // Without a version the start is strict, as it is for a list that an operator wrote.
                ConfigResult start = restart(peer.sid(), keys, next.withVersion(0));
                assertThat(start).as("seed %d: %s", seed, request).isInstanceOf(ConfigResult.Accepted.class);
                assertThat(config(start).ensemble().ensemble().voters()).isEqualTo(next.voters());
            }
        }
        assertThat(accepted).isBetween(seeds / 10, seeds * 9 / 10);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            server.3=127.0.0.1:1:2|127.0.0.2:1:2;3                     ~ Multiple address
            server.3=127.0.0.1:1:2:observer;3,group.1=1:3,group.2=2:3  ~ multiple groups
            server.3=127.0.0.1:1:2;2                                   ~ port 2 twice
            server.3=127.0.0.1:1:2;3;3                                 ~ port 3 twice
            """)
    void aFaultyListIsRefusedButStartsIfItIsAlreadyCommitted(String lines, String fault) throws IOException {
        MemberRules rules = rules("");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MemberChange.apply(BEFORE, new Reconfig(null, null, TWO + lines, -1), VERSION, rules))
                .withMessageContaining(fault);

        Ensemble faulty = EnsembleText.read(TWO + lines.replace(',', '\n'));
        assertThat(restart(3, "", faulty)).isInstanceOf(ConfigResult.Refused.class);
        ConfigResult start = restart(3, "", faulty.withVersion(VERSION));
        assertThat(start.problems()).anyMatch(problem -> problem.text().contains(fault));
        assertThat(config(start).ensemble().ensemble()).isEqualTo(faulty.withVersion(VERSION));
    }

    /** The leader does not know the other servers' files. */
    @ParameterizedTest
    @CsvSource({
        ";7, secureClientPort=7",
        ";;7, clientPort=7",
        ";7, metricsPort=7",
        ";7000, metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider"
    })
    void aCommittedClientPortThatAKeyAlsoUsesDoesNotPreventAStart(String clients, String key) throws IOException {
        Ensemble next = joined("127.0.0.1:1:2" + clients);
        assertThat(restart(3, key, next.withVersion(0))).isInstanceOf(ConfigResult.Refused.class);
        ConfigResult start = restart(3, key, next);
        assertThat(start).isInstanceOf(ConfigResult.Accepted.class);
        assertThat(start.problems()).anyMatch(problem -> problem.text().contains("without that client port"));
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.3:1:2;127.0.0.1:3;192.0.2.3:3", "192.0.2.3:1:2;localhost:2", "127.0.0.2:1:2;127.0.0.3:2"})
    void aServerMayUseOnePortOnTwoAddresses(String line) throws IOException {
        assertThat(config(restart(3, "", joined(line))).listen().clientAddress())
                .isNotNull();
    }

    private Ensemble joined(String line) throws IOException {
        return MemberChange.apply(BEFORE, new Reconfig("server.3=" + line, null, null, -1), VERSION, rules(""));
    }

    @Test
    void aCommittedFaultDoesNotBlockOtherChanges() throws IOException {
        Ensemble faulty = EnsembleText.read(TWO + "server.3=127.0.0.1:1:2|127.0.0.2:1:2;3");
        assertThat(MemberChange.apply(faulty, new Reconfig(null, "1", null, -1), VERSION, rules(""))
                        .voters())
                .containsExactly(2L, 3L);
    }

    private static Reconfig request(Random random) {
        String line = "server.3=" + address(random) + pick(random, "", "", "", "|", "|" + address(random))
                + pick(
                        random,
                        "",
                        ";" + client(random),
                        ";" + client(random),
                        ";;" + client(random),
                        ";" + client(random) + ";" + client(random));
        String groups = pick(
                random,
                "",
                "",
                ",group.1=1:2:3",
                ",group.1=1:3,group.2=2:3",
                ",group.1=1:2",
                ",weight.1=2",
                ",group.1=1:2:3:9,weight.3=0",
                ",group.1=1:2:3,weight.3=-1");
        return random.nextBoolean()
                ? new Reconfig(line, pick(random, "", "1", "1,2"), null, -1)
                : new Reconfig(null, null, TWO + line + groups, -1);
    }

    private static String address(Random random) {
        return host(random) + ":" + port(random) + ":" + port(random)
                + pick(random, "", "", ":", ":observer", ":Participant ");
    }

    private static String client(Random random) {
        return pick(random, "", host(random) + ":") + port(random);
    }

    /** No valid host needs DNS. */
    private static String host(Random random) {
        return random.nextInt(8) == 0
                ? pick(random, "a\\u", "[[a]", "a\nb", "a\0", "a b", "::1")
                : pick(random, "127.0.0.1", " 127.0.0.2 ", "localhost", "0.0.0.0", "[::1]", "[::]", "");
    }

    private static String port(Random random) {
        return random.nextInt(20) == 0
                ? pick(random, "", "-1", "65536", "+4", " 5")
                : Integer.toString(random.nextInt(7));
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private MemberRules rules(String keys) throws IOException {
        return config(ServerConfigReader.read(file(1, keys), new Properties()))
                .ensemble()
                .rules();
    }

    private ConfigResult restart(long sid, String keys, Ensemble members) throws IOException {
        Path file = file(sid, keys);
        new MemberFiles(file, sid).activate(members, BEFORE);
        return ServerConfigReader.read(file, new Properties());
    }

    private Path file(long sid, String keys) throws IOException {
        Files.writeString(directory.resolve("myid"), Long.toString(sid));
        return Files.writeString(
                directory.resolve("zoo.cfg"),
                "reconfigEnabled=true\ninitLimit=10\nsyncLimit=5\ndataDir=" + directory + "\n" + TWO + keys);
    }

    private static ServerConfig config(ConfigResult result) {
        assertThat(result).isInstanceOf(ConfigResult.Accepted.class);
        return ((ConfigResult.Accepted) result).config();
    }
}
