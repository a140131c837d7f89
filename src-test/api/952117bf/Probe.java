package io.paddock.server.doctor.probe;

import java.io.IOException;

/** The tests of 1.1.0 use this internal class, which has moved. */
public final class Probe {
    public interface Exchange extends io.paddock.server.remote.Probe.Exchange {}

    private Probe() {}

    public static String retryIfClosed(Exchange exchange) throws IOException {
        return io.paddock.server.remote.Probe.retryIfClosed(exchange);
    }
}
