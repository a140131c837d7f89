/**
 * The HTTP endpoints for probes and for Prometheus: {@code /livez}, {@code /readyz} and {@code /metrics}.
 *
 * <p>{@link HealthEndpoints} serves them from a {@link HealthSource}, on the AdminServer and on a {@link MetricsPort}. A metrics port
 * serves nothing else, so operators can open it to the network.
 *
 * <p><b>Owner:</b> each port has its own thread, which never waits for the server. {@code paddock-metrics-scrape} collects the
 * metrics. <b>Uses:</b> {@code admin}, {@code admin.http}, {@code metrics}, Netty.
 */
package io.paddock.server.admin.health;
