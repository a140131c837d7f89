package io.paddock.server.runtime.monitoring;

import io.paddock.server.admin.BrowserGuard;
import io.paddock.server.admin.health.HealthEndpoints;
import io.paddock.server.admin.health.MetricsPort;
import io.paddock.server.admin.http.Https;
import io.paddock.server.config.BindFailure;
import io.paddock.server.config.MetricsConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.Ensemble;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes the HTTP ports for metrics and health checks: {@code metricsPort} and the ports of the Prometheus provider. Used by the
 * thread that starts or stops the server.
 */
public final class HealthPorts {

    private static final Logger LOG = LoggerFactory.getLogger(HealthPorts.class);

    private final MetricsConfig config;
    private final ServerHealth health;
    private final HealthEndpoints endpoints;
    private final BrowserGuard browsers;
    private final List<MetricsPort> ports = new ArrayList<>();

    /** Read by the threads of the HTTP ports. Not used on a standalone server. */
    private volatile Supplier<Ensemble> members;

    public HealthPorts(ServerConfig server, ServerHealth health) {
        this.config = server.metrics();
        this.health = health;
        this.endpoints = new HealthEndpoints(health);
        this.members = () -> server.ensemble().ensemble();
        this.browsers = new BrowserGuard(
                server,
                () -> server.ensemble() == null ? List.of() : members.get().hosts());
    }

    HealthEndpoints endpoints() {
        return endpoints;
    }

    BrowserGuard browsers() {
        return browsers;
    }

    /**
     * Sets the supplier of the ensemble's current members. Browsers may address this server by the members' host names. Until this call,
     * the configured members are used.
     */
    void followMembers(Supplier<Ensemble> current) {
        members = current;
    }

    /** Opens {@code metricsPort}. Call before the data loads, so that probes can tell a slow start from a dead process. */
    public void openMetricsPort() throws IOException {
        if (config.hasMetricsPort()) {
            open(
                    "Cannot open the metrics port",
                    config.address(),
                    "metricsPortAddress",
                    config.port(),
                    "metricsPort",
                    null);
        }
    }

    /**
     * Opens the ports of the Prometheus provider. Call after the data has loaded, because existing probes may assume that an open port
     * means that the data is loaded. {@code https} is null without an HTTPS port.
     */
    public void openProviderPorts(Https https) throws IOException {
        String failure = "Cannot boot MetricsProvider " + config.provider().className();
        String hostKey = "metricsProvider.httpHost";
        if (config.hasProviderPort()) {
            open(failure, config.httpHost(), hostKey, config.httpPort(), "metricsProvider.httpPort", null);
        }
        if (https != null) {
            open(failure, config.httpHost(), hostKey, config.https().port(), "metricsProvider.httpsPort", https);
        }
    }

    private void open(String failure, String host, String hostKey, int port, String portKey, Https https)
            throws IOException {
        InetSocketAddress address = new InetSocketAddress(host, port);
        MetricsPort opening = new MetricsPort(endpoints, browsers, https);
        ports.add(opening);
        try {
            int bound = opening.bind(address).getPort();
            LOG.info(
                    "Serving metrics on address {}, port {} and URL /metrics, with /livez and /readyz{}",
                    host,
                    bound,
                    https == null ? "" : ", over HTTPS");
        } catch (IOException e) {
            String why = BindFailure.explain(address, e, portKey, BindFailure.changeAddress(hostKey));
            throw new IOException(failure + " on " + host + ":" + port + ": " + why, e);
        }
    }

    public void close() throws InterruptedException {
        for (MetricsPort port : ports) {
            port.close();
        }
        endpoints.close();
        health.close();
    }
}
