/**
 * The client library under the eyes of Micrometer: {@link io.paddock.client.micrometer.ClientMetrics} counts and times, {@link
 * io.paddock.client.micrometer.ClientTraces} makes each request a part of the trace that it belongs to.
 *
 * <p><b>Uses:</b> the words of {@code io.paddock.client} alone.
 *
 * <p><b>Public API.</b> Programs that use this package keep compiling and running with later releases.
 */
package io.paddock.client.micrometer;
