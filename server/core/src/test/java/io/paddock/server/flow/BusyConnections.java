package io.paddock.server.flow;

/** Simulates many connections that have frames left over for the next iteration. */
public final class BusyConnections {

    private BusyConnections() {}

    public static void add(FlowControl flow, int count) {
        flow.addScheduledReaders(count);
    }
}
