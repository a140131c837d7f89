package io.paddock.server.zab.history;

import io.paddock.server.ensemble.Oracle;
import io.paddock.server.ensemble.Quorums;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.ObserverOptions;
import io.paddock.server.zab.peer.OwnCapacity;
import io.paddock.server.zab.peer.ZabOptions;

/** What a peer knows of itself, whatever its role. */
public record Self(
        long sid,
        Configuration configuration,
        ZabOptions options,
        History history,
        ObserverOptions observers,
        Oracle oracle,
        OwnCapacity capacity,
        HistoryGuard guard) {

    /** One without observer masters and without an oracle. */
    public Self(long sid, Configuration configuration, ZabOptions options, History history) {
        this(
                sid,
                configuration,
                options,
                history,
                ObserverOptions.DEFAULTS,
                Oracle.NONE,
                new OwnCapacity(),
                HistoryGuard.NONE);
    }

    public Self with(ObserverOptions otherObservers, Oracle otherOracle) {
        return new Self(sid, configuration, options, history, otherObservers, otherOracle, capacity, guard);
    }

    public Self with(HistoryGuard otherGuard) {
        return new Self(sid, configuration, options, history, observers, oracle, capacity, otherGuard);
    }

    /** In force now. */
    public Quorums quorums() {
        return configuration.quorums();
    }

    /** False for an observer; a participant that the configuration does not name is a voter that never counts. */
    public boolean voter() {
        return !configuration.observes(sid);
    }
}
