package io.paddock.server.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.protocol.GetData;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.access.AuthPackets;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PolicyGuardTest {
    private static final List<AuthId> HOST = List.of(new AuthId("ip", "10.0.0.1"));
    private final AuthPackets packets = new AuthPackets(AuthOptions.DEFAULT);
    private Policy policy = PolicyParserTest.parse("mode audit\ngrant /a ip:10.0.0.0/8 r\nend");
    private final PolicyGuard guard = new PolicyGuard(() -> policy, packets, 100_000, (who, action, path, first) -> {});

    private void read(List<AuthId> who, String path) {
        guard.check(guard.subject(null, who), new GetData(Path.of(path), false));
    }

    @Test
    void anOwnedEphemeralNeedsAGrantButCountsAsNoRequest() {
        PolicyGuard.Report report = PolicyGuard.reportEphemerals(
                Map.of(1L, guard.subject(null, HOST)), Map.of(1L, List.of("/a/lock"), 2L, List.of("/b")), 100_000);

        assertThat(report.refused().rows())
                .containsExactly(
                        new Observations.Row(List.of("ip:10.0.0.1"), "/a/lock", false, List.of(Action.CREATE), 0));
    }

    @Test
    void onlyTheFirstHundredIdentitiesGetGrants() {
        List<AuthId> who = new ArrayList<>(Collections.nCopies(100, new AuthId("digest", "ann:x")));
        who.addAll(HOST);

        assertThat(policy.grantsOf(who.subList(1, 101)).allows(Action.READ, Path.of("/a")))
                .isTrue();
        assertThat(policy.grantsOf(who).allows(Action.READ, Path.of("/a"))).isFalse();
    }

    @Test
    void deepAndNumerousPathsCountBelowAnAncestor() {
        read(HOST, "/b/c/d/e/f");
        IntStream.range(0, 1_000).forEach(i -> read(HOST, "/a/" + i));

        assertThat(guard.report().used().incomplete()).isFalse();
        assertThat(guard.report().used().rows())
                .hasSize(34)
                .filteredOn(Observations.Row::below)
                .map(row -> row.path() + " " + row.count())
                .containsOnly("/a 968", "/b/c/d/e 1");
    }

    @Test
    void aFullTableIsMarkedIncompleteAndRefusalsAreStillRecorded() {
        IntStream.range(0, 5_000)
                .forEach(i -> read(List.of(new AuthId("ip", "10.0." + i / 256 + "." + i % 256)), "/a"));
        read(HOST, "/b");

        assertThat(guard.report().used().incomplete()).isTrue();
        assertThat(guard.report().used().rows()).hasSizeLessThan(200);
        assertThat(guard.report().refused())
                .isEqualTo(new Observations.Table(
                        List.of(new Observations.Row(List.of("ip:10.0.0.1"), "/b", false, List.of(Action.READ), 1)),
                        false));
    }

    @Test
    void observationsHoldNoHashAndNoPassword() {
        List<AuthId> who = HOST;
        for (String credentials : List.of("ann:s\u00e9cret", "only-a-password")) {
            who = packets.accept("digest", credentials.getBytes(StandardCharsets.UTF_8), who)
                    .identities();
        }
        read(who, "/b");

        assertThat(guard.report().used().rows().get(0).identities())
                .containsExactly("ip:10.0.0.1", "digest:ann", "digest:(name hidden)");
    }

    @Test
    void anEnforcedPolicyRecordsOnlyRefusals() {
        policy = PolicyParserTest.parse("mode enforce\ngrant /a ip:10.0.0.0/8 r\nend");
        read(HOST, "/a");
        read(HOST, "/b");

        assertThat(guard.report().used().rows()).isEmpty();
        assertThat(guard.report().refused().rows()).map(Observations.Row::path).containsExactly("/b");
    }

    @Test
    void newGrantsClearOnlyTheRefusals() {
        read(HOST, "/b");
        policy = PolicyParserTest.parse("mode audit\nend");

        assertThat(guard.report().refused().rows()).isEmpty();
        assertThat(guard.report().used().rows()).hasSize(1);
    }

    @Test
    void aCheckAmongAThousandRulesAllocatesNothing() {
        policy = PolicyParserTest.parse(IntStream.range(0, 1_000)
                .mapToObj(i -> "grant /apps/" + i + " ip:10.0.0." + i % 2 + " r\n")
                .collect(Collectors.joining("", "mode enforce\n", "end")));
        List<GetData> reads = IntStream.range(0, 1_000)
                .mapToObj(i -> new GetData(Path.of("/apps/" + i + "/x"), false))
                .toList();
        Subject client = guard.subject(null, HOST);
        for (int i = 0; i < reads.size(); i++) {
            assertThat(guard.check(client, reads.get(i))).isEqualTo(i % 2 == 1);
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 50_000; i++) {
            guard.check(guard.subject(client, HOST), reads.get(i % reads.size()));
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(50_000);
    }
}
