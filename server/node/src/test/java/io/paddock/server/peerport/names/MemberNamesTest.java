package io.paddock.server.peerport.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberNamesTest {
    private static final String HOST = "member.test";
    private static final String UNKNOWN = "DNS lookup of member.test failed";

    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final ArrayDeque<Runnable> lookUps = new ArrayDeque<>();
    private final MemberNames names = new MemberNames(loop.eventLoop(), lookUps::add, this::serve);
    private final List<String> told = new ArrayList<>();

    /** The last number of an address, or what a failure says. */
    private String nextAnswer = "";

    MemberNamesTest() {
        loop.freezeTime();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            member.test: Temporary failure in name resolution | 127.0.0.1
            member.test: Try again                            | 127.0.0.1
            member.test: Name or service not known            | DNS lookup of member.test failed
            """)
    void theLastKnownAddressIsUsedUnlessDnsReportsTheNameAsUnknown(String failure, String meaning) {
        askAndAnswer("1");
        askAndAnswer(failure);
        askAndAnswer(HOST);
        assertThat(told).containsExactly("127.0.0.1", meaning, meaning);
    }

    @Test
    void anUnknownNameStaysUnknownDuringADnsOutage() {
        askAndAnswer("1");
        askAndAnswer("member.test: Name or service not known");
        askAndAnswer("member.test: Try again");
        assertThat(told).containsExactly("127.0.0.1", UNKNOWN, UNKNOWN);
    }

    @Test
    void aShortHostNameIsNotMatchedInsideTheErrorText() {
        for (String answer : List.of("1", "a: Try again")) {
            names.lookUp("a", found -> told.add(found[0].getHostAddress()), told::add);
            answer(answer);
        }
        assertThat(told).containsExactly("127.0.0.1", "127.0.0.1");
    }

    @Test
    void dnsResultsAreUsedAgainRightAfterAnOutage() {
        askAndAnswer("1");
        askAndAnswer("member.test: Try again");
        askAndAnswer("2");
        assertThat(told).containsExactly("127.0.0.1", "127.0.0.1", "127.0.0.2");
    }

    @Test
    void aFailureFromTheJvmsCacheDoesNotEraseTheLastKnownAddress() {
        askAndAnswer("1");
        askAndAnswer(HOST);
        askAndAnswer("member.test: Try again");
        assertThat(told).containsExactly("127.0.0.1", UNKNOWN, "127.0.0.1");
    }

    @Test
    void aHangingLookupIsAwaitedOnceAndNotRepeated() {
        askAndAnswer("1");
        ask();
        ask();
        pass(MemberNames.DNS_TIMEOUT_MS - 1);
        assertThat(told).hasSize(1);
        pass(1);
        assertThat(told).hasSize(3);
        ask();
        assertThat(told).hasSize(4).containsOnly("127.0.0.1");
        assertThat(lookUps).hasSize(1);

        answer("2");
        askAndAnswer("3");
        assertThat(told).hasSize(5).endsWith("127.0.0.3");
    }

    private void askAndAnswer(String answer) {
        ask();
        answer(answer);
    }

    private void ask() {
        names.lookUp(HOST, found -> told.add(found[0].getHostAddress()), told::add);
        loop.runPendingTasks();
    }

    private void answer(String answer) {
        nextAnswer = answer;
        lookUps.remove().run();
        loop.runPendingTasks();
    }

    private void pass(long ms) {
        loop.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        loop.runPendingTasks();
    }

    private InetAddress[] serve(String host) throws UnknownHostException {
        if (nextAnswer.startsWith(host)) {
            throw new UnknownHostException(nextAnswer);
        }
        return new InetAddress[] {InetAddress.getByAddress(new byte[] {127, 0, 0, Byte.parseByte(nextAnswer)})};
    }
}
