package io.paddock.benchmarks;

import java.io.IOException;
import java.util.List;

/** Lets the servers take turns, and a different one begin each time, so that a slow minute of the machine hits both. */
final class Rounds {

    /** One turn of one server. */
    @FunctionalInterface
    interface Turn {
        void take(Contender contender) throws IOException;
    }

    private Rounds() {}

    static void alternate(List<Contender> contenders, int rounds, Turn turn) throws IOException {
        for (int round = 0; round < rounds; round++) {
            for (int i = 0; i < contenders.size(); i++) {
                turn.take(contenders.get((round + i) % contenders.size()));
            }
        }
    }
}
