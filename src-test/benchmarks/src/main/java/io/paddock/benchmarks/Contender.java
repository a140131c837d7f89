package io.paddock.benchmarks;

import io.paddock.benchmarks.floor.EchoServer;
import java.util.List;

/** The servers that are compared. */
public enum Contender {
    APACHE,
    PADDOCK,
    /** Another build of Paddock: the unpacked archive that {@code -Dpaddock.other} names. */
    OTHER,
    /** This build, with an enforced access policy of 1,000 grants. */
    POLICY,
    /** A floor: an {@link EchoServer} that only answers. */
    ECHO,
    /** A floor: an {@link EchoServer} that has writes on disk before it answers. */
    FORCING,
    /** A floor: as {@link #FORCING}, with a thread for the disk, so that it hears clients meanwhile as a real server must. */
    LOGGING,
    /** A floor: as {@link #LOGGING}, and it keeps what is set in a map and in snapshots. */
    STORING,
    /** A floor: as {@link #LOGGING}, with the tree and the transactions of Paddock. */
    APPLYING;

    static final List<Contender> REAL = List.of(APACHE, PADDOCK);

    boolean isFloor() {
        return this == ECHO || this == FORCING || this == LOGGING || this == STORING || this == APPLYING;
    }
}
