package io.paddock.benchmarks;

import java.util.List;

/** The servers that are compared. */
enum Contender {
    APACHE,
    PADDOCK,
    /** A floor: an {@link EchoServer} that only answers. */
    ECHO,
    /** A floor: an {@link EchoServer} that has writes on disk before it answers. */
    FORCING;

    static final List<Contender> REAL = List.of(APACHE, PADDOCK);
}
