package io.paddock.server.zab.ages;

import static io.paddock.server.zab.ages.ActivityTimesTest.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.zab.ages.AgeMessage.Kind;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgeMessageTest {
    private static final long CLOCK_MS = 1_000;

    @ParameterizedTest(name = "{0} with activity at {1}")
    @CsvSource({
        "CHANGES, 744, 00000001 0000000000000007 00000100",
        "REQUEST, 1001, 00000002 0000000000000007 ffffffff",
        "EARLIER_ACTIVITY, 744, 00000004 0000000000000007 00000100",
        "ALL, -9000000000, 00000003 0000000000000007 7fffffff",
        "ALL, 9000000000, 00000003 0000000000000007 80000000",
        "CHANGES, 9223372036854775807, 00000001 0000000000000007 80000000"
    })
    void aPacketHasTheClockTheKindAndTheAges(Kind kind, long activeMs, String hex) {
        ActivityTimes times = new ActivityTimes();
        times.put(7, activeMs);
        QuorumPacket packet = new AgeMessage(kind, CLOCK_MS, times).toPackets().get(0);
        assertThat(packet.code()).isEqualTo(115);
        assertThat(packet.zxid()).isEqualTo(CLOCK_MS);
        assertThat(HexFormat.of().formatHex(packet.data())).isEqualTo(hex.replace(" ", ""));
    }

    @ParameterizedTest(name = "{0} sessions take {1} packets")
    @CsvSource({"0, 1", "5000, 1", "5001, 2", "10000, 2", "200000, 40"})
    void aMessageIsCompleteWithItsLastPacket(int sessions, int packetCount) {
        AgeMessage sent = message(sessions);
        List<QuorumPacket> packets = sent.toPackets();
        assertThat(packets).hasSize(packetCount).allMatch(packet -> packet.data().length <= 64 << 10);
        AgeMessage.Reader reader = new AgeMessage.Reader();
        assertThat(packets.subList(0, packetCount - 1)).allMatch(packet -> reader.read(packet) == null);
        assertThat(toMap(reader.read(packets.get(packetCount - 1)).times())).isEqualTo(toMap(sent.times()));
        assertThat(reader.read(message(0).toPackets().get(0)).times().size()).isZero();
    }

    @Test
    void aCorruptPacketIsReadConsistentlyOrRejected() {
        Random random = new Random(1);
        int rejected = 0;
        for (int i = 0; i < 5_000; i++) {
            byte[] data = message(3).toPackets().get(0).data();
            data[random.nextInt(data.length)] = (byte) random.nextInt();
            byte[] cut = random.nextBoolean() ? data : Arrays.copyOf(data, random.nextInt(data.length + 16));
            try {
                AgeMessage read = new AgeMessage.Reader().read(QuorumPacket.of(PacketType.SESSION_AGES, CLOCK_MS, cut));
                if (read != null) {
                    AgeMessage again =
                            new AgeMessage.Reader().read(read.toPackets().get(0));
                    assertThat(toMap(again.times())).isEqualTo(toMap(read.times()));
                }
            } catch (MalformedRecord | ProtocolViolation expected) {
                rejected++;
            }
        }
        assertThat(rejected).isBetween(1_000, 4_000);
    }

    private static AgeMessage message(int sessions) {
        ActivityTimes times = new ActivityTimes();
        for (int id = 0; id < sessions; id++) {
            times.put(id, -id);
        }
        return new AgeMessage(Kind.ALL, CLOCK_MS, times);
    }
}
