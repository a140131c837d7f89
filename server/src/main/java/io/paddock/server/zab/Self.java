package io.paddock.server.zab;

import io.paddock.server.ensemble.Oracle;
import io.paddock.server.ensemble.Quorums;

/**
 * What a peer knows of itself, whatever its role.
 *
 * @param silenceLimit that leaders are given
 */
public record Self(
        long sid,
        Configuration configuration,
        ZabOptions options,
        History history,
        SilenceLimit silenceLimit,
        ObserverOptions observers,
        Oracle oracle) {

    /** One without observer masters and without an oracle. */
    public Self(long sid, Configuration configuration, ZabOptions options, History history, SilenceLimit silenceLimit) {
        this(sid, configuration, options, history, silenceLimit, ObserverOptions.DEFAULTS, Oracle.NONE);
    }

    /** One that has no experience with leaders yet. */
    public Self(long sid, Configuration configuration, ZabOptions options, History history) {
        this(sid, configuration, options, history, new SilenceLimit(options));
    }

    public Self with(ObserverOptions otherObservers, Oracle otherOracle) {
        return new Self(sid, configuration, options, history, silenceLimit, otherObservers, otherOracle);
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
