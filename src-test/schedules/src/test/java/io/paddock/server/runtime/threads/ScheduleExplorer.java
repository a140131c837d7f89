package io.paddock.server.runtime.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuarantee;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jetbrains.lincheck.datastructures.verifier.EpsilonVerifier;

/** Runs a {@link Race} under Lincheck's model checker. Lincheck creates an instance of this class for each schedule, so it is public. */
public final class ScheduleExplorer {

    private static final int FACTOR = Integer.getInteger("schedules.factor", 1);

    /** Each call into these packages is one step. A multi still takes several, between which a reader without the lock would see half of it. */
    private static final List<String> ATOMIC = List.of("io.paddock.server.tree.", "io.paddock.server.watch.");

    /** Only one thread uses the state of these packages. Without steps in them, the schedules go to the code that coordinates threads. */
    private static final List<String> CONFINED = List.of(
            "io.paddock.common.",
            "io.paddock.server.access.",
            "io.paddock.server.flow.",
            "io.paddock.server.replica.leader.",
            "io.paddock.server.session.connection.Outbox",
            "io.paddock.server.zab.");

    // Static, because Lincheck passes no arguments to the constructor.
    private static Supplier<Race> races;
    private static List<String> allowed;
    private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

    private final Race race = races.get();
    private volatile Throwable failure;

    /** Fails with the trace of a schedule that deadlocks or has another outcome. Each of the outcomes must occur. */
    static synchronized void explore(int schedules, Supplier<Race> factory, String... outcomes)
            throws NoSuchMethodException {
        races = factory;
        allowed = List.of(outcomes);
        SEEN.clear();
        List<List<Actor>> actors = new ArrayList<>();
        int threads = factory.get().threads.size();
        for (int i = 0; i < threads; i++) {
            actors.add(List.of(new Actor(ScheduleExplorer.class.getMethod("run", int.class), List.of(i))));
        }
        new ModelCheckingOptions()
                .iterations(0)
                .invocationsPerIteration(schedules * FACTOR)
                .addCustomScenario(new ExecutionScenario(List.of(), actors, List.of(), null))
                .addGuarantee(classesIn(ATOMIC).allMethods().treatAsAtomic())
                .addGuarantee(classesIn(CONFINED).allMethods().ignore())
                .addGuarantee(classesIn(List.of(ScheduleExplorer.class.getName()))
                        .methods("checkOutcome")
                        .ignore())
                // The first schedule includes the rewriting of classes, which can exceed the default on a busy machine.
                .invocationTimeout$lincheck(TimeUnit.MINUTES.toMillis(5))
                .verifier(EpsilonVerifier.class)
                .minimizeFailedScenario(false)
                .check(ScheduleExplorer.class);
        assertThat(SEEN).containsExactlyInAnyOrder(outcomes);
    }

    private static ManagedStrategyGuarantee.MethodBuilder classesIn(List<String> prefixes) {
        return ManagedStrategyGuaranteeKt.forClasses(name -> prefixes.stream().anyMatch(name::startsWith));
    }

    /** Lincheck would take an exception for a result, so it is kept for {@link #validate}. */
    public void run(int thread) {
        try {
            race.threads.get(thread).run();
        } catch (RuntimeException | AssertionError e) {
            failure = e;
        }
    }

    @Validate
    public void validate() {
        checkOutcome();
    }

    /** Lincheck ignores this method. Otherwise it would undo the change of {@link #SEEN} before the next schedule. */
    private void checkOutcome() {
        if (failure != null) {
            throw new AssertionError(failure);
        }
        String outcome = race.outcome();
        if (!allowed.contains(outcome)) {
            throw new AssertionError("the outcome '" + outcome + "' is none of " + allowed);
        }
        SEEN.add(outcome);
    }
}
