package io.paddock.server.peerport.authentication;

import static io.paddock.server.peerport.TestPeers.looking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.paddock.common.login.JaasSection;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.QuorumFixture;
import io.paddock.server.auth.AuthSetupFailure;
import io.paddock.server.auth.PeerSaslService;
import io.paddock.server.config.PeerSaslConfig;
import io.paddock.server.election.Greeting;
import io.paddock.server.peerport.LinkBench;
import io.paddock.server.peerport.PeerPort;
import io.paddock.server.peerport.RawPeer;
import io.paddock.server.peerport.TestPeers;
import io.paddock.server.peerport.Told;
import io.paddock.server.peerport.authentication.AuthPacket.Status;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers authenticate to each other with passwords, on both ports: quorum protocol, section 4.8. */
class PeerSaslTest {

    private static final String SECTIONS = """
            QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_peer="right"; };
            Right { org.apache.zookeeper.server.auth.DigestLoginModule required username="peer" password="right"; };
            Wrong { org.apache.zookeeper.server.auth.DigestLoginModule required username="peer" password="wrong"; };
            Empty { org.apache.zookeeper.server.auth.DigestLoginModule required; };
            """;

    @TempDir
    private Path directory;

    private final TestPeers peers = new TestPeers(1, 3);
    private final Told one = new Told();
    private final Told three = new Told();

    @BeforeEach
    void useFile() throws IOException {
        Path file = Files.writeString(directory.resolve("jaas.conf"), SECTIONS);
        System.setProperty(JaasSection.FILE_PROPERTY, file.toString());
        Configuration.setConfiguration(null);
    }

    @AfterEach
    void close() {
        peers.close();
        System.clearProperty(JaasSection.FILE_PROPERTY);
        Configuration.setConfiguration(null);
    }

    /** @param section null for a server that does not log in */
    private static PeerSaslService logins(String section, boolean insists) {
        PeerSaslConfig config = new PeerSaslConfig(
                section != null, insists, section, "QuorumServer", "zkquorum/localhost", false, false);
        return PeerSaslService.open(config, 60_000, () -> List.of(TestPeers.LOOPBACK));
    }

    @ParameterizedTest(name = "from {0} to {1}, insisting: {2}")
    @CsvSource({"1, 3, true", "3, 1, true", "1, 3, false", "3, 1, false"})
    void anAuthenticatedServersVoteIsDelivered(long from, long to, boolean insists) {
        peers.logins(from, logins("Right", insists)).logins(to, logins("Right", insists));
        PeerPort sender = peers.started(from, one);
        peers.started(to, three);
        sender.notify(to, looking(from, 7));
        assertThat(three.awaitHeard(from, n -> true).notification()).isEqualTo(looking(from, 7));
    }

    /** While logins are introduced some servers log in and some do not, and none insists. */
    @ParameterizedTest(name = "from {0} to {1}, logging in: {2} and {3}")
    @CsvSource({"1, 3, true, false", "3, 1, true, false", "1, 3, false, true", "3, 1, false, true", "1, 3, false, false"
    })
    void votesAreDeliveredWithOrWithoutCredentialsIfSaslIsOptional(
            long from, long to, boolean fromLogsIn, boolean toLogsIn) {
        peers.logins(from, logins(fromLogsIn ? "Right" : null, false))
                .logins(to, logins(toLogsIn ? "Right" : null, false));
        PeerPort sender = peers.started(from, one);
        PeerPort answerer = peers.started(to, three);
        sender.notify(to, looking(from, 7));
        three.awaitHeard(from, n -> true);
        answerer.notify(from, looking(to, 8));
        one.awaitHeard(to, n -> n.round() == 8);
    }

    @Test
    void aLearnerConnectsAfterAuthentication() {
        peers.logins(1, logins("Right", true)).logins(3, logins("Right", true));
        PeerPort learner = peers.started(1, one);
        peers.started(3, three).listen(true);
        LinkBench.dial(learner, one, 3);
        long link =
                one.await(Told.Linked.class, linked -> linked.dialled() == 3).link();
        byte[] info = QuorumFixture.messages("12-sasl-digest-md5.txt")
                .get(4)
                .fields()
                .get(3)
                .bytes();
        learner.send(link, new QuorumPacket(11, 0, info, null));
        learner.flush();
        three.await(Told.Linked.class, linked -> linked.dialled() == EnsembleRole.INBOUND);
    }

    @ParameterizedTest(name = "learner {0}, server {1}, fips-mode={2}")
    @CsvSource({"Right, Empty, false", "Empty, QuorumServer, false", "Right, QuorumServer, true"})
    void aSetupThatCannotAuthenticateStartsButDoesNotConnect(
            String learnerSection, String serverSection, boolean fips) {
        PeerSaslConfig config =
                new PeerSaslConfig(true, true, learnerSection, serverSection, "zkquorum/localhost", false, fips);
        PeerSaslService logins = PeerSaslService.open(config, 60_000, () -> List.of(TestPeers.LOOPBACK));
        peers.logins(1, logins).logins(3, logins);
        PeerPort learner = peers.started(1, one);
        peers.started(3, three).listen(true);
        learner.dial(3);
        one.await(Told.DialFailed.class, failed -> true);
        assertThat(three.all(Told.Linked.class)).isEmpty();
    }

    @Test
    void fipsModeRefusesThePasswordOfAServerWithoutFipsMode() {
        PeerSaslConfig config =
                new PeerSaslConfig(false, true, "Right", "QuorumServer", "zkquorum/localhost", false, true);
        peers.logins(1, logins("Right", true))
                .logins(3, PeerSaslService.open(config, 60_000, () -> List.of(TestPeers.LOOPBACK)));
        PeerPort learner = peers.started(1, one);
        peers.started(3, three).listen(true);
        learner.dial(3);
        one.await(Told.DialFailed.class, failed -> true);
        assertThat(three.all(Told.Linked.class)).isEmpty();
    }

    @Test
    void aWrongPasswordFailsTheConnection() {
        peers.logins(1, logins("Wrong", true)).logins(3, logins("Right", true));
        PeerPort learner = peers.started(1, one);
        peers.started(3, three).listen(true);
        learner.dial(3);
        one.await(Told.DialFailed.class, failed -> true);
        assertThat(three.all(Told.Linked.class)).isEmpty();
    }

    @Test
    void anUnauthenticatedServerIsDisconnectedIfSaslIsRequired() throws Exception {
        peers.logins(1, logins("Right", true));
        PeerPort port = peers.started(1, one);
        port.listen(true);
        try (RawPeer stranger = RawPeer.dial(peers.electionPort(1)).greet(3, "127.0.0.1:1")) {
            stranger.send(looking(3, 1));
            assertThat(stranger.awaitEnd()).isTrue();
        }
        assertThat(one.all(Told.Heard.class)).isEmpty();
        assertThat(one.all(Told.Reachable.class)).isEmpty();
    }

    @Test
    void theStepsHaveTheRecordedBytes() {
        for (QuorumFixture.Message message :
                QuorumFixture.messages("12-sasl-digest-md5.txt").subList(0, 4)) {
            ByteBuf in = Unpooled.wrappedBuffer(message.bytes());
            AuthPacket packet = AuthPacket.tryRead(in);
            assertThat(in.isReadable()).isFalse();
            assertThat(packet.status())
                    .isEqualTo(message.title().equals("success") ? Status.SUCCESS : Status.IN_PROGRESS);
            assertThat(packet.toBytes()).isEqualTo(Unpooled.wrappedBuffer(message.bytes()));
        }
    }

    @Test
    void anAuthPacketWithAnInvalidLengthOrStatusIsRefused() {
        ByteBuf endless =
                Unpooled.buffer().writeLong(AuthPacket.MAGIC).writeInt(0).writeInt(Integer.MAX_VALUE);
        assertThatThrownBy(() -> AuthPacket.tryRead(endless)).isInstanceOf(MalformedRecord.class);
        ByteBuf status =
                Unpooled.buffer().writeLong(AuthPacket.MAGIC).writeInt(7).writeInt(0);
        assertThatThrownBy(() -> AuthPacket.tryRead(status)).hasMessageContaining("status 7");
    }

    @Test
    void aMalformedPacketIsRefusedEvenIfSaslIsOptional() throws IOException {
        peers.logins(1, logins("Right", false)).started(1, one);
        byte[] error = ByteBufUtil.getBytes(new AuthPacket(Status.ERROR, null).toBytes());
        byte[] greeting = new Greeting(3, List.of("127.0.0.1:1")).toBytes();

        try (RawPeer other = RawPeer.dial(peers.electionPort(1))) {
            other.send(new WireOutput()
                    .raw(greeting)
                    .int64(AuthPacket.MAGIC)
                    .int32(7)
                    .int32(0)
                    .toByteArray());
            assertThat(other.read(error.length)).isEqualTo(error);
            assertThat(other.awaitEnd()).isTrue();
        }
        assertThat(one.all(Told.Reachable.class)).isEmpty();
    }

    @Test
    void aMissingSectionOrFileStopsTheStart() {
        assertThatThrownBy(() -> logins("Absent", true))
                .isInstanceOf(AuthSetupFailure.class)
                .hasMessageContainingAll("'Absent'", "jaas.conf", "quorum.auth.learner.saslLoginContext");

        System.clearProperty(JaasSection.FILE_PROPERTY);
        Configuration.setConfiguration(null);
        assertThatThrownBy(() -> logins("Right", true))
                .isInstanceOf(AuthSetupFailure.class)
                .hasMessageContainingAll("'QuorumServer'", JaasSection.FILE_PROPERTY + " is not set");
    }
}
