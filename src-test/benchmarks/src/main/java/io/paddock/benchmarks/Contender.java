package io.paddock.benchmarks;

/** The servers that are compared. */
public enum Contender {
    APACHE,
    PADDOCK,
    /** Another build of Paddock: the unpacked archive that {@code -Dpaddock.other} names. */
    OTHER
}
