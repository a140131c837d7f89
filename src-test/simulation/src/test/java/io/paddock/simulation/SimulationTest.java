package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Seeds;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SimulationTest {

    /** How long seeds are run on each thread, in s. {@code -Dseconds=...} for longer runs. */
    private static final long SECONDS = Long.getLong("seconds", Boolean.getBoolean("long") ? 60 : 15);

    private static final int THREADS = 2;

    /** These need a client that stays away, or a long partition. Few runs have that in their first seconds. */
    private static final Set<RarePath> LATE_PATHS = Set.of(
            RarePath.ACL_MASKED,
            RarePath.EVENT_AFTER_AUTHENTICATION,
            RarePath.LOCAL_SESSION_CLOSED,
            RarePath.LOCAL_SESSION_EXPIRED,
            RarePath.READ_ONLY_READ,
            RarePath.READ_ONLY_REFUSAL,
            RarePath.READ_ONLY_UNCOMMITTED,
            RarePath.READ_ONLY_CONNECTION_CLOSED);

    @Test
    void whatWasAcknowledgedSurvivesAndEverybodyServesAgainWhenFaultsEnd() throws InterruptedException {
        boolean given = System.getProperty("seed") != null;
        Lives lives = new Lives(Seeds.fresh(), given ? Trace.Told.EVERYTHING : Trace.Told.NOTHING);
        if (given) {
            lives.liveOne();
        } else {
            lives.live(THREADS, Duration.ofSeconds(SECONDS));
        }
        System.out.println(lives);
        assertThat(lives.failures()).isEmpty();
        assertThat(lives.established()).isGreaterThanOrEqualTo(lives.ensembleRuns());
        assertThat(lives.answers()).isPositive();
    }

    @Test
    void aSeedRepeatsARunExactly() {
        for (long seed = 1; seed <= 3; seed++) {
            assertThat(run(seed, Trace.Told.NOTHING).trace().fingerprint())
                    .isEqualTo(run(seed, Trace.Told.NOTHING).trace().fingerprint());
        }
    }

    /** A change to the clients or to the budgets must not quietly keep the seeds away from a path. */
    @Test
    void randomClientsReachTheRarePaths() {
        Set<RarePath> missing = EnumSet.allOf(RarePath.class);
        // These need several large values at once, which few seeds have. Scenarios require them.
        missing.removeAll(EnumSet.of(
                RarePath.OUTPUT_MEMORY_FULL, RarePath.SLOW_CLIENT_DISCONNECTED, RarePath.LARGE_REQUEST_REFUSED));
        // This needs an observer master that fails at the right moment. A scenario requires it.
        missing.remove(RarePath.REJOINED_WITH_WRITES);
        // This needs a thousand sessions. A scenario requires it.
        missing.remove(RarePath.REFUSED_FOR_SESSIONS);
        missing.removeAll(LATE_PATHS);
        requireReached(missing, 10_000);
    }

    @Test
    @Tag("long")
    void wholeRunsReachTheLatePaths() {
        requireReached(EnumSet.copyOf(LATE_PATHS), 60_000);
    }

    private static void requireReached(Set<RarePath> missing, long runMs) {
        for (long seed = 1; seed <= 300 && !missing.isEmpty(); seed++) {
            Simulation simulation = Simulation.of(seed, Trace.Told.NOTHING);
            simulation.bootAll();
            simulation.run(runMs);
            simulation.world().workload().committed().catchUp();
            missing.removeAll(simulation.world().workload().reached());
        }
        assertThat(missing).isEmpty();
    }

    /** A failure is lived once more, with its story. */
    static Simulation run(long seed, Trace.Told told) {
        Simulation simulation = Simulation.of(seed, told);
        try {
            Simulation.live(simulation);
        } catch (RuntimeException | Error e) {
            if (told == Trace.Told.NOTHING) {
                run(seed, Trace.Told.THE_END);
            }
            throw new AssertionError(
                    "seed " + seed + ": " + e.getMessage()
                            + "\nrepeat with: ./mvnw -pl src-test/simulation -am test -Dseed=" + seed
                            + " -Dtest=SimulationTest -Dsurefire.failIfNoSpecifiedTests=false\n"
                            + simulation.trace().tail(),
                    e);
        }
        return simulation;
    }
}
