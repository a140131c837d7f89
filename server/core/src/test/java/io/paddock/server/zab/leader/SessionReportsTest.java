package io.paddock.server.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SessionReportsTest {

    private final SessionReports sender = new SessionReports();
    private final SessionReports receiver = new SessionReports();

    @BeforeEach
    void reportSessionsOneToThree() {
        for (long id = 1; id <= 3; id++) {
            sender.onSent(10 * id);
            receiver.onReceived(100 * id);
        }
    }

    @Test
    void aConfirmationListsTheExpiringSessions() {
        byte[] data = receiver.confirm(before(400, 2, 9));

        assertThat(HexFormat.of().formatHex(data))
                .isEqualTo("0000000000000003" + "00000002" + "0000000000000002" + "0000000000000009");
        assertThat(sender.onConfirmation(data)).isEqualTo(before(30, 2, 9));
    }

    @Test
    void reportsWaitWhileTheListIsTooLong() {
        long[] expiring =
                LongStream.rangeClosed(2, 2 + SessionReports.EXPIRING_MAX).toArray();

        assertThat(receiver.confirm(before(400, expiring))).isNull();
        assertThat(sender.onConfirmation(receiver.confirm(before(400, 9)))).isEqualTo(before(30, 9));
    }

    private static ReportConfirmation before(long ms, long... expiring) {
        return new ReportConfirmation(
                ms, new TreeSet<>(LongStream.of(expiring).boxed().toList()));
    }
}
