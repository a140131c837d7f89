package io.paddock.testsupport.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the results of a session that is the only writer of its znodes. A lost, doubled or reordered write throws an {@link AssertionError} at the
 * first result that reveals it. Sessions that share znodes need {@link Linearizability}, which has the same model but keeps the whole history.
 *
 * <p>Report the calls in the order in which they were sent, and a successful multi part by part. Used by one thread at a time.
 */
public final class WriteChecker {

    /** The model needs a session only as the owner of ephemeral znodes. */
    private static final long SESSION = 1;

    private static final Set<State> EMPTY = Set.of(new State(Znodes.empty(path -> true), List.of()));

    /** Data that explains all results so far, and the writes without a result that it does not contain. */
    private record State(Znodes data, List<Call> pending) {}

    /** By top-level znode, because the model copies its data for each write. */
    private final Map<String, Set<State>> possible = new HashMap<>();

    private long lastZxid;

    /** Returns a checker for a session that works on and below this znode, which is new and empty. */
    public static WriteChecker below(String path) {
        WriteChecker checker = path.lastIndexOf('/') == 0 ? new WriteChecker() : below(Znodes.parent(path));
        checker.answered(new Call.Create(path, "", false, false), Result.done());
        return checker;
    }

    /** Checks a successful write, whose zxid must exceed those of all earlier writes. */
    public void committed(Call call, Result result, long zxid) {
        if (zxid <= lastZxid) {
            throw new AssertionError("%s has zxid 0x%x, but an earlier write has 0x%x".formatted(call, zxid, lastZxid));
        }
        lastZxid = zxid;
        answered(call, result);
    }

    /** Checks a result without a zxid of its own: that of a read, of a refused write, or of a further part of a multi. */
    public void answered(Call call, Result result) {
        Set<State> before = new HashSet<>();
        possible.getOrDefault(topLevel(call), EMPTY).forEach(state -> addOutcomes(state, before));
        Set<State> after = new HashSet<>();
        List<Result> expected = new ArrayList<>();
        for (State state : before) {
            Znodes.Step step = state.data.apply(SESSION, call);
            expected.add(step.result());
            if (result.fits(step.result())) {
                after.add(new State(step.after(), state.pending));
            }
        }
        if (after.isEmpty()) {
            throw new AssertionError(call + " returned " + result + ", but the earlier results allow only " + expected);
        }
        possible.put(topLevel(call), after);
    }

    /** Records a write whose result was lost. It may take effect once, even after later calls: ZooKeeper does not order two connections. */
    public void unanswered(Call call) {
        Set<State> after = new HashSet<>();
        for (State state : possible.getOrDefault(topLevel(call), EMPTY)) {
            List<Call> pending = new ArrayList<>(state.pending);
            pending.add(call);
            after.add(new State(state.data, pending));
        }
        possible.put(topLevel(call), after);
    }

    /** Adds the state, and every state to which its pending writes can lead. */
    private static void addOutcomes(State state, Set<State> outcomes) {
        if (outcomes.add(state)) {
            for (Call call : state.pending) {
                List<Call> rest = new ArrayList<>(state.pending);
                rest.remove(call);
                addOutcomes(new State(state.data.apply(SESSION, call).after(), rest), outcomes);
            }
        }
    }

    private static String topLevel(Call call) {
        String path = Linearizability.path(call);
        int slash = path.indexOf('/', 1);
        return slash < 0 ? path : path.substring(0, slash);
    }
}
