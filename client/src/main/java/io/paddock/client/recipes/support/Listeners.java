package io.paddock.client.recipes.support;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the application, whose failures must not stop a recipe. */
public final class Listeners {

    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

    private Listeners() {}

    public static void tell(Runnable listener) {
        try {
            listener.run();
        } catch (Throwable e) {
            LOG.warn("An application listener threw an exception; the recipe continues.", e);
        }
    }
}
