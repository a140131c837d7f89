package io.paddock.benchmarks;

import static io.paddock.benchmarks.faultreport.Scenario.Trait.CPU_BOUND;
import static io.paddock.benchmarks.faultreport.Scenario.Trait.FIVE_VOTERS;
import static io.paddock.benchmarks.faultreport.Scenario.Trait.HOLDER_AT_FOLLOWER;
import static io.paddock.benchmarks.faultreport.Scenario.Trait.IMAGE_LIMITS;
import static io.paddock.benchmarks.faultreport.Scenario.Trait.IN_MANUAL;
import static io.paddock.benchmarks.faultreport.Scenario.Trait.ISOLATES;
import static io.paddock.benchmarks.faultreport.Scenario.Trait.LOCAL_SESSIONS;
import static io.paddock.benchmarks.faultreport.Scenario.Trait.LONG;
import static io.paddock.benchmarks.faultreport.Scenario.Trait.PROXIES;
import static io.paddock.benchmarks.faultreport.Scenario.Trait.SHORT_DROPS;

import io.paddock.benchmarks.faultreport.Scenario;
import io.paddock.benchmarks.faultreport.Scenario.Trait;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * A row of the fault matrix. A fault that its action does not end lasts until the row ends.
 *
 * @param before the first of a pair of faults; the clients get some time to recover from it before the measurement starts
 * @param fault starts when the lock's holder dies
 */
record FaultRow(Scenario scenario, Action before, Action fault) {

    @FunctionalInterface
    interface Action {
        void apply(FaultedEnsemble ensemble) throws IOException;
    }

    private static final Action NOTHING = e -> {};
    private static final Action KILL_LEADER = e -> e.signal(e.leader(), "KILL");
    private static final Action HANG_LEADER = e -> e.signal(e.leader(), "STOP");
    private static final Action KILL_FOLLOWER = e -> e.signal(e.follower(), "KILL");

    /** The shortest time between two faults that follow each other soon. */
    private static final Duration RESPITE = Duration.ofSeconds(3);

    static final List<FaultRow> ALL = List.of(
            row("leader-killed", "Leader killed", NOTHING, KILL_LEADER, CPU_BOUND, IN_MANUAL),
            row("leader-stopped", "Leader stopped with SIGTERM", NOTHING, e -> e.signal(e.leader(), "TERM"), CPU_BOUND),
            row("leader-hung", "Leader hangs", NOTHING, HANG_LEADER, LONG, IN_MANUAL),
            row("pause-1.5s", "Leader pauses for 1.5 s", NOTHING, pauseLeader(1500)),
            row("pause-3s", "Leader pauses for 3 s", NOTHING, pauseLeader(3000)),
            row("pause-8s", "Leader pauses for 8 s", NOTHING, pauseLeader(8000)),
            row("pause-five-voters", "Five voters; leader pauses for 5 s", NOTHING, pauseLeader(5000), FIVE_VOTERS),
            row(
                    "pause-no-new-connections",
                    "SYNs dropped; leader pauses for 1.6 s",
                    FaultedEnsemble::dropNewConnections,
                    pauseLeader(1600),
                    ISOLATES),
            row(
                    "one-down-leader-5s",
                    "One server down; leader pauses for 5 s",
                    KILL_FOLLOWER,
                    pauseLeader(5000),
                    ISOLATES),
            row(
                    "one-down-leader-8s",
                    "One server down; leader pauses for 8 s",
                    KILL_FOLLOWER,
                    pauseLeader(8000),
                    ISOLATES,
                    LONG),
            row(
                    "one-down-follower-5s",
                    "One server down; follower pauses for 5 s",
                    KILL_FOLLOWER,
                    pauseFollower(5000),
                    ISOLATES),
            row(
                    "one-down-follower-8s",
                    "One server down; follower pauses for 8 s",
                    KILL_FOLLOWER,
                    pauseFollower(8000),
                    ISOLATES,
                    LONG,
                    IN_MANUAL),
            row(
                    "second-hang",
                    "Leader pauses for 1.6 s; then the leader hangs",
                    withRespite(pauseLeader(1600)),
                    HANG_LEADER,
                    LONG),
            row(
                    "second-hang-five-voters",
                    "Five voters; leader killed; then its successor hangs",
                    withRespite(KILL_LEADER),
                    HANG_LEADER,
                    FIVE_VOTERS,
                    LONG),
            recurring(
                    "recurring-pauses",
                    "Leader pauses for 1.6 s every 7 s",
                    NOTHING,
                    7,
                    e -> e.pause(e.findLeader(), 1600),
                    LONG,
                    IN_MANUAL),
            recurring(
                    "recurring-pauses-one-down",
                    "One server down; another pauses for 1.6 s every 12 s",
                    KILL_FOLLOWER,
                    12,
                    pauseLeader(1600),
                    ISOLATES,
                    LONG),
            recurring(
                    "recurring-drops",
                    "Network drops for 2 s every 12 s",
                    NOTHING,
                    12,
                    dropNetwork(2000),
                    SHORT_DROPS,
                    ISOLATES,
                    LONG),
            recurring(
                    "recurring-drops-five-voters",
                    "Five voters; network drops for 2 s every 12 s",
                    NOTHING,
                    12,
                    dropNetwork(2000),
                    SHORT_DROPS,
                    FIVE_VOTERS,
                    ISOLATES,
                    LONG),
            row("network-drop", "Network drops for 5 s", NOTHING, dropNetwork(5000), ISOLATES, IN_MANUAL),
            row(
                    "full-drop",
                    "Network drops for 4.5 s, also for the clients",
                    NOTHING,
                    e -> e.dropAllPackets(4500),
                    ISOLATES),
            row(
                    "busy-link",
                    "Writers saturate links of 1 MB/s for 20 s",
                    NOTHING,
                    saturateLinks(1_000_000, 32, 100_000),
                    LONG),
            row(
                    "busy-link-five-voters",
                    "Five voters; writers saturate links of 1 MB/s for 20 s",
                    NOTHING,
                    saturateLinks(1_000_000, 32, 100_000),
                    FIVE_VOTERS,
                    LONG),
            row(
                    "busy-link-slow",
                    "Writers saturate links of 250 KB/s for 20 s",
                    NOTHING,
                    saturateLinks(250_000, 4, 200_000),
                    LONG),
            row(
                    "busy-link-large-writes",
                    "Writes of 800 KB saturate links of 1 MB/s for 20 s",
                    NOTHING,
                    saturateLinks(1_000_000, 1, 800_000),
                    LONG),
            row(
                    "network-delay",
                    "Delay of 600 ms each way for 20 s",
                    NOTHING,
                    e -> e.delayPackets(600, 20_000),
                    PROXIES,
                    LONG),
            row(
                    "network-loss",
                    "Packet loss of 25 % for 20 s",
                    NOTHING,
                    e -> e.dropPackets(25, 20_000),
                    ISOLATES,
                    LONG),
            row(
                    "leader-cannot-send",
                    "Leader cannot send",
                    NOTHING,
                    e -> e.dropPacketsFrom(e.leader()),
                    ISOLATES,
                    LONG),
            row(
                    "leader-cannot-receive",
                    "Leader cannot receive",
                    NOTHING,
                    e -> e.dropPacketsTo(e.leader()),
                    ISOLATES,
                    LONG),
            row("follower-cut-off", "Follower cut off for 5 s", NOTHING, cutOffFollower(5000), ISOLATES),
            row(
                    "local-sessions",
                    "Local sessions; follower cut off for 5 s",
                    NOTHING,
                    cutOffFollower(5000),
                    LOCAL_SESSIONS,
                    ISOLATES),
            row(
                    "holder-with-follower",
                    "Follower killed together with the lock's holder",
                    NOTHING,
                    KILL_FOLLOWER,
                    HOLDER_AT_FOLLOWER),
            row(
                    "follower-without-leader",
                    "One follower cannot reach the leader",
                    NOTHING,
                    e -> e.dropPacketsBetween(e.follower(), e.leader()),
                    ISOLATES),
            slowDisks("fsync-pause", "Fsyncs of 1 s; leader pauses for 1.6 s", 1000, pauseLeader(1600)),
            slowDisks(
                    "fsync-follower-killed", "Fsyncs of 1.8 s; follower killed", 1800, KILL_FOLLOWER, LONG, IN_MANUAL),
            slowDisks("fsync-leader-killed", "Fsyncs of 2.6 s; leader killed", 2600, KILL_LEADER, LONG),
            row("disk-leader", "Leader's disk hangs for 15 s", NOTHING, e -> e.hangDisk(e.leader(), 15_000)),
            row("disk-follower", "Follower's disk hangs for 15 s", NOTHING, e -> e.hangDisk(e.follower(), 15_000)),
            row(
                    "image-pause",
                    "Image's limits; one server down; leader pauses for 3 s",
                    KILL_FOLLOWER,
                    pauseLeader(3000),
                    IMAGE_LIMITS,
                    ISOLATES),
            slowDisks(
                    "image-fsync",
                    "Image's limits; fsyncs of 1 s; leader killed",
                    1000,
                    KILL_LEADER,
                    IMAGE_LIMITS,
                    LONG),
            row("mesh-leader-killed", "Service mesh; leader killed", NOTHING, KILL_LEADER, PROXIES, CPU_BOUND),
            row(
                    "mesh-leader-cut-off",
                    "Service mesh; leader cut off",
                    NOTHING,
                    e -> e.cutOffBehindProxies(e.leader()),
                    PROXIES,
                    ISOLATES,
                    LONG));

    private static FaultRow row(String name, String title, Action before, Action fault, Trait... traits) {
        return new FaultRow(new Scenario(name, title, 0, 0, Set.of(traits)), before, fault);
    }

    private static FaultRow recurring(
            String name, String title, Action before, int periodSeconds, Action stall, Trait... traits) {
        return new FaultRow(
                new Scenario(name, title, 0, periodSeconds, Set.of(traits)),
                before,
                e -> e.repeat(periodSeconds, stall));
    }

    private static FaultRow slowDisks(String name, String title, int fsyncMs, Action fault, Trait... traits) {
        return new FaultRow(new Scenario(name, title, fsyncMs, 0, Set.of(traits)), e -> e.delayFsyncs(fsyncMs), fault);
    }

    private static Action withRespite(Action fault) {
        return e -> {
            fault.apply(e);
            Waiting.sleep(RESPITE);
        };
    }

    private static Action pauseLeader(long millis) {
        return e -> e.pause(e.leader(), millis);
    }

    private static Action pauseFollower(long millis) {
        return e -> e.pause(e.follower(), millis);
    }

    private static Action cutOffFollower(long millis) {
        return e -> {
            e.dropPacketsFrom(e.follower());
            e.dropPacketsTo(e.follower());
            e.healAfter(millis);
        };
    }

    private static Action saturateLinks(int bytesPerSecond, int writesInFlight, int writeBytes) {
        return e -> e.saturateLinks(bytesPerSecond, writesInFlight, writeBytes, 20_000);
    }

    private static Action dropNetwork(long millis) {
        return e -> e.dropPackets(100, millis);
    }
}
