package io.paddock.simulation;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Oracle;
import io.paddock.server.zab.peer.ObserverOptions;
import java.util.List;

/**
 * The settings in which an ensemble may differ from the defaults.
 *
 * @param favourite which of two voters the oracle always favours, so that no write may be lost; 0 without an oracle
 * @param waitsForAllVoters {@code paddock.newEnsembleWaitMs=-1}
 */
record Variant(ObserverOptions observers, long favourite, boolean waitsForAllVoters) {

    static final Variant USUAL = new Variant(ObserverOptions.DEFAULTS, 0);
    static final Variant WAITS_FOR_ALL_VOTERS = new Variant(ObserverOptions.DEFAULTS, 0, true);
    static final Variant OBSERVER_MASTERS = new Variant(observerOptions(true, true), 0);

    Variant(ObserverOptions observers, long favourite) {
        this(observers, favourite, false);
    }

    static Variant of(Luck luck, boolean pair) {
        return new Variant(
                observerOptions(luck.chance(0.5), luck.chance(0.7)), pair ? luck.below(3) : 0, luck.chance(0.3));
    }

    /** The simulated network has no ports, so any number turns observer masters on. */
    static ObserverOptions observerOptions(boolean masters, boolean logs) {
        ObserverOptions defaults = ObserverOptions.DEFAULTS;
        return new ObserverOptions(masters ? 1 : 0, logs, defaults.snapSyncsMax(), defaults.diffSyncsMax());
    }

    Oracle oracle(long sid) {
        return favourite == 0 ? Oracle.NONE : new Oracle(sid, () -> sid == favourite);
    }

    /** Those of the members without whom nothing may be decided. */
    Ensemble deciders(Ensemble members) {
        return favourite == 0 ? members : Ensemble.majority(members.version(), List.of(members.peer(favourite)));
    }
}
