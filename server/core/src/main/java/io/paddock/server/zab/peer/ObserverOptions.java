package io.paddock.server.zab.peer;

/**
 * What is configured about observers (specification, quorum protocol 14).
 *
 * @param masters followers serve observers, and observers go to followers
 * @param logs an observer writes what it is told into its log
 */
public record ObserverOptions(boolean masters, boolean logs) {

    public static final ObserverOptions DEFAULTS = new ObserverOptions(false, true);
}
