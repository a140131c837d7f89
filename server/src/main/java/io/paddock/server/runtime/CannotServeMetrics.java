package io.paddock.server.runtime;

import io.paddock.server.config.BindFailure;
import io.paddock.server.config.MetricsConfig;
import java.io.IOException;
import java.net.InetSocketAddress;

/** The port for metrics cannot be had. */
public final class CannotServeMetrics extends IOException {

    private static final long serialVersionUID = 1L;

    CannotServeMetrics(MetricsConfig config, IOException cause) {
        super(
                "Cannot boot MetricsProvider " + config.provider().className() + " on " + config.httpHost() + ":"
                        + config.httpPort() + ": "
                        + BindFailure.explain(
                                new InetSocketAddress(config.httpHost(), config.httpPort()),
                                cause,
                                "metricsProvider.httpPort",
                                BindFailure.changeAddress("metricsProvider.httpHost")),
                cause);
    }
}
