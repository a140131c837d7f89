package io.paddock.client.session;

import io.paddock.client.ConnectString.Server;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Which server to try next, and after which pause: in an order that is shuffled once, round and round; the pause is drawn
 * at random below a bound that doubles with every round in vain.
 *
 * <p>Owned by the I/O thread.
 */
final class Servers {

    /** Of the first round: enough that the clients of a lost server do not come all at once. */
    private static final long FIRST_PAUSE_MS_MAX = 200;

    /** Behind a connection that has lasted: its end was mostly planned, and the next server is ready or lets the client wait. */
    private static final long PROMPT_PAUSE_MS_MAX = 10;

    /** Servers hear of a hand-over one after the other, so the next ones may still take the client and then drop it. */
    private static final int PROMPT_ATTEMPTS = 3;

    /** One that ends sooner may do so each time. */
    private static final long LASTING_MS = 1_000;

    private final RandomGenerator luck;
    private final long pauseMsMax;
    /** That somebody has named, and not the ensemble. */
    private List<Server> named;

    private List<Server> order;
    private int position;
    private int failedInARow;
    private int promptAttempts;

    /** The longest pause is given in ms. */
    Servers(List<Server> servers, RandomGenerator luck, long pauseMsMax) {
        this.luck = luck;
        this.pauseMsMax = pauseMsMax;
        replace(servers);
    }

    void replace(List<Server> servers) {
        named = servers;
        begin(shuffled(servers));
    }

    /** Tries the members of the ensemble first. Those that were named may be the only ones that this client can reach. */
    void follow(List<Server> members) {
        List<Server> others = new ArrayList<>(named);
        others.removeAll(members);
        List<Server> all = shuffled(members);
        all.addAll(shuffled(others));
        begin(all);
    }

    private void begin(List<Server> servers) {
        order = servers;
        position = 0;
        failedInARow = 0;
    }

    private List<Server> shuffled(List<Server> servers) {
        List<Server> shuffled = new ArrayList<>(servers);
        Collections.shuffle(shuffled, new java.util.Random(luck.nextLong()));
        return shuffled;
    }

    /** Tries this one next. */
    void prefer(Server server) {
        position = Math.max(0, order.indexOf(server));
    }

    int count() {
        return order.size();
    }

    boolean contains(Server server) {
        return order.contains(server);
    }

    Server next() {
        Server server = order.get(position);
        position = (position + 1) % order.size();
        return server;
    }

    void onConnected() {
        failedInARow = 0;
    }

    /** After a failed attempt, or a lost connection: how long to wait before the next, in ms. */
    long pauseMs() {
        if (promptAttempts > 0) {
            promptAttempts--;
            return luck.nextLong(PROMPT_PAUSE_MS_MAX + 1);
        }
        int rounds = failedInARow++ / order.size();
        long bound = Math.min(pauseMsMax, FIRST_PAUSE_MS_MAX << Math.min(rounds, 16));
        return luck.nextLong(bound + 1);
    }

    /** The same behind a connection that has served for so long. */
    long pauseAfterMs(long lastedMs) {
        if (lastedMs >= LASTING_MS) {
            promptAttempts = PROMPT_ATTEMPTS;
        }
        return pauseMs();
    }
}
