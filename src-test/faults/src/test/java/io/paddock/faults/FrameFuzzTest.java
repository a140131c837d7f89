package io.paddock.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.AdminRequest;
import io.paddock.common.wire.WireOutput;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.Seeds;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damaged requests to a running server with a small heap, for some seconds; {@code -Dseconds=N} makes it longer, {@code
 * -Dseed=S} sends the same again. Every frame has one reply, or the connection ends; the server lives, serves another
 * client meanwhile, and loads what it has logged.
 */
class FrameFuzzTest {

    private static final Duration TIME =
            Duration.ofSeconds(Integer.getInteger("seconds", Boolean.getBoolean("long") ? 4 : 2));

    /** Of one server: what the requests that happen to be valid leave behind must not fill its heap. */
    private static final Duration LIFE_MAX = Duration.ofSeconds(30);

    private static final List<String> ADMIN_TARGETS = List.of(
            "sessions?limit=5",
            "session_journal?ids=0x1,0x2",
            "history?path=%2Fa&limit=1",
            "history_export?path=/a&before=0x2",
            "activity?by=bytes",
            "transfer_leadership?server_id=1&instance=1",
            "undrain",
            "snapshot",
            "restore",
            "");

    private static final int BURST_MAX = 30;

    /** On a loaded machine, the start of the server may use up the time. */
    private static final int CONNECTIONS_MIN = 200;

    @TempDir
    private Path directory;

    private final long seed = Seeds.fresh();
    private final FrameDraft draft = new FrameDraft(new SplittableRandom(seed));
    private final SplittableRandom random = new SplittableRandom(~seed);
    private long frames;
    private long connections;

    @Test
    void damagedFramesStopNobodyElse() throws IOException {
        long end = System.nanoTime() + TIME.toNanos();
        int lives = 0;
        try {
            while (System.nanoTime() - end < 0) {
                live(directory.resolve("life" + lives++), end);
            }
        } catch (AssertionError | IOException failure) {
            throw new AssertionError(
                    "after " + frames + " frames; repeat with -Dseed=" + String.format("%#x", seed) + " -Dseconds="
                            + TIME.toSeconds() + "\n" + failure.getMessage(),
                    failure);
        }
        System.out.printf("fuzz: %d frames on %d connections, -Dseed=%#x%n", frames, connections, seed);
    }

    private void live(Path home, long endNanos) throws IOException {
        ServerSetup setup = Servers.quick(home)
                .jvm("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-ea")
                .property("zookeeper.extendedTypesEnabled", "true")
                .config("DigestAuthenticationProvider.superDigest", "super:zUgvnrHrOtRV0A/teuH0e/IUu2A=")
                .property("zookeeper.forceSync", "no");
        long zxid;
        try (ServerProcess server = setup.start();
                OtherClient other = OtherClient.of(server.port())) {
            long lifeEnd = Math.min(endNanos, System.nanoTime() + LIFE_MAX.toNanos());
            while (System.nanoTime() - lifeEnd < 0 || connections < CONNECTIONS_MIN) {
                converse(server.port());
                adminRequest(server.port());
                if (connections % 16 == 0) {
                    other.isServed();
                }
            }
            other.isServed();
            zxid = other.zxid();
            server.kill();
            Printed printed = Printed.by(server);
            printed.hasNoStackTrace();
            assertThat(printed.errors()).isEmpty();
            server.start();
            try (OtherClient after = OtherClient.of(server.port())) {
                after.isServed();
                assertThat(after.zxid()).isGreaterThanOrEqualTo(zxid);
            }
            assertThat(server.log()).doesNotContain("differed", "ERROR");
        }
    }

    /** One connection: perhaps a session, a burst of frames, and all replies to them. */
    private void converse(int port) throws IOException {
        connections++;
        try (RawClient client = RawClient.open(port)) {
            byte[] connect = Requests.connectNew(4_000 + random.nextInt(40_000));
            if (random.nextInt(8) == 0) {
                connect = draft.damaged(connect);
                if (connect.length >= 4 && ByteBuffer.wrap(connect).getInt() < 0) {
                    connect[0] = 0; // The version does not matter.
                }
            }
            client.send(connect);
            frames++;
            byte[] granted = client.receive();
            if (granted == null || ByteBuffer.wrap(granted).getInt(4) == 0) {
                return;
            }
            burst(client);
        }
    }

    /** One admin request with damaged frames. Without the super user's password, no command may succeed. */
    private void adminRequest(int port) throws IOException {
        boolean isSuper = random.nextBoolean();
        byte[] target = ADMIN_TARGETS.get(random.nextInt(ADMIN_TARGETS.size())).getBytes(StandardCharsets.UTF_8);
        if (target.length > 0 && random.nextBoolean()) {
            target[random.nextInt(target.length)] = (byte) random.nextInt(256);
        }
        List<WireOutput> steps = List.of(
                new WireOutput().int32(OpCode.SASL.code()).buffer(draft.frame()),
                new WireOutput()
                        .int32(OpCode.AUTH.code())
                        .int32(0)
                        .string("digest")
                        .string(isSuper ? "super:power" : "alice:secret"),
                new WireOutput()
                        .int32(AdminRequest.OPCODE)
                        .bool(random.nextInt(4) == 0)
                        .buffer(target));
        try (RawClient client = RawClient.open(port)) {
            client.sendRaw("admn".getBytes(StandardCharsets.US_ASCII));
            for (WireOutput step : steps.subList(random.nextInt(steps.size()), steps.size())) {
                byte[] frame = random.nextInt(4) == 0 ? draft.damaged(step.toByteArray()) : step.toByteArray();
                frames++;
                try {
                    if (random.nextInt(16) == 0) {
                        client.sendRaw(frame);
                        return;
                    }
                    client.send(frame);
                } catch (IOException closed) {
                    return;
                }
                byte[] page = client.receive();
                if (page == null) {
                    return;
                }
                int status = ByteBuffer.wrap(page).getInt();
                assertThat(status).isNotEqualTo(500);
                if (!isSuper && ByteBuffer.wrap(frame).getInt() == AdminRequest.OPCODE) {
                    assertThat(status).isEqualTo(403);
                }
            }
        }
    }

    private void burst(RawClient client) throws IOException {
        int sent = 1 + random.nextInt(BURST_MAX);
        try {
            for (int i = 0; i < sent; i++) {
                byte[] frame = draft.frame();
                if (frame.length > 0) {
                    frame[0] &= 0x7f; // A reply with xid -1 would be taken for an event.
                }
                frames++;
                client.send(frame);
            }
            if (random.nextInt(8) == 0) {
                client.sendRaw(draft.frame()); // Its first bytes are taken for its length: there may be no reply.
                return;
            }
            client.send(Op.PING, Requests.EMPTY);
        } catch (IOException closed) {
            return;
        }
        int replies = 0;
        for (Reply reply = client.receiveReply(); reply != null; reply = client.receiveReply()) {
            if (++replies == sent + 1) {
                assertThat(reply.xid()).as("xid of the reply to the ping").isEqualTo(-2);
                return;
            }
        }
    }
}
