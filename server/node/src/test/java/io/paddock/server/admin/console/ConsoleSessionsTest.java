package io.paddock.server.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.protocol.WatcherEvent;
import io.paddock.common.wire.WireInput;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The idle timeout and the tokens of open console pages. */
class ConsoleSessionsTest {

    private static final Credentials CLIENT =
            new Credentials(new InetSocketAddress(InetAddress.getLoopbackAddress(), 5000), null, List.of());

    private long nowNanos;
    private final EmbeddedChannel browser = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private final List<byte[]> sent = new ArrayList<>();
    private final ConsoleSessions visits =
            new ConsoleSessions((from, identities, visitor) -> sent::add, () -> nowNanos);

    private void pass(int minutes) {
        passSeconds(TimeUnit.MINUTES.toSeconds(minutes));
    }

    private void passSeconds(long seconds) {
        nowNanos += TimeUnit.SECONDS.toNanos(seconds);
        browser.advanceTimeBy(seconds, TimeUnit.SECONDS);
        browser.runScheduledPendingTasks();
    }

    @Test
    void anIdlePageLosesItsSessionAfterFiveMinutes() {
        browser.freezeTime();
        ConsoleSession visit = visits.begin(CLIENT, browser.eventLoop());
        assertThat(visits.of(visit.token())).isSameAs(visit);
        pass(4);
        assertThat(visits.of(visit.token())).as("it asks").isSameAs(visit);
        pass(4);
        assertThat(sent).as("only the request for the session").hasSize(1);
        pass(2);
        assertThat(visits.of(visit.token())).isNull();
        RequestHeader last = RequestHeader.read(new WireInput(sent.get(sent.size() - 1)));
        assertThat(last.op()).isEqualTo(OpCode.CLOSE_SESSION);
    }

    @Test
    void tokensAreUniqueAndAnUnknownTokenFindsNoSession() {
        ConsoleSession one = visits.begin(CLIENT, browser.eventLoop());
        ConsoleSession other = visits.begin(CLIENT, browser.eventLoop());
        assertThat(one.token()).hasSize(22).isNotEqualTo(other.token());
        assertThat(visits.of(null)).isNull();
        assertThat(visits.of("none")).isNull();
    }

    /** A page that never gets its token asks again every 2 s. */
    @Test
    void sessionsThatNoPageUsesDoNotPileUp() {
        browser.freezeTime();
        ConsoleSession used = visits.begin(CLIENT, browser.eventLoop());
        assertThat(visits.of(used.token())).isSameAs(used);
        List<ConsoleSession> unused = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            unused.add(visits.begin(CLIENT, browser.eventLoop()));
            passSeconds(2);
        }

        assertThat(unused)
                .filteredOn(session -> visits.of(session.token()) != null)
                .hasSizeBetween(1, 8);
        assertThat(visits.of(used.token())).isSameAs(used);
    }

    @Test
    void unfetchedChangesAreBounded() {
        ConsoleSession visit = visits.begin(CLIENT, browser.eventLoop());
        for (int i = 0; i <= ConsoleSession.CHANGES_MAX; i++) {
            assertThat(visits.of(visit.token())).isSameAs(visit);
            visit.onEvent(new WatcherEvent(WatchEventType.NODE_DELETED, Path.of("/n" + i)));
        }
        assertThat(visits.of(visit.token())).isNull();
    }

    @Test
    void pagesAreBounded() {
        for (int i = 0; i < 32; i++) {
            visits.begin(CLIENT, browser.eventLoop());
        }
        assertThatThrownBy(() -> visits.begin(CLIENT, browser.eventLoop())).isInstanceOf(Refusal.class);
    }
}
