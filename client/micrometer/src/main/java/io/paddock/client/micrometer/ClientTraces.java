package io.paddock.client.micrometer;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.paddock.client.ClientBuilder;
import io.paddock.client.RequestListener;
import io.paddock.common.OpCode;
import java.util.function.Consumer;

/**
 * Records each request as a child of the caller's current observation. If the registry has a tracer, the observation
 * becomes a span. Its name is {@code paddock.client.request}, and its keys are {@code operation}, {@code outcome} and
 * {@code path}.
 *
 * <p>Thread-safe.
 */
public final class ClientTraces implements RequestListener {

    private final ObservationRegistry registry;

    /** Creates a listener that reports its observations to the registry. */
    public ClientTraces(ObservationRegistry registry) {
        this.registry = registry;
    }

    /** Traces every client that the builder opens, and returns the builder. */
    public ClientBuilder on(ClientBuilder builder) {
        return builder.requestListener(this);
    }

    @Override
    public Consumer<Throwable> onRequest(OpCode operation, String path) {
        String name = Operations.name(operation);
        Observation observation = Observation.createNotStarted("paddock.client.request", registry)
                .contextualName("paddock " + name)
                .lowCardinalityKeyValue("operation", name);
        if (path != null) {
            observation.highCardinalityKeyValue("path", path);
        }
        observation.start();
        return failure -> {
            observation.lowCardinalityKeyValue("outcome", Operations.outcome(failure));
            if (failure != null) {
                observation.error(failure);
            }
            observation.stop();
        };
    }
}
