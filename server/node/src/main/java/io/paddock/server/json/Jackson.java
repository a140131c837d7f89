package io.paddock.server.json;

import com.fasterxml.jackson.core.JsonFactory;

/** Holds the server's source of JSON parsers and generators. Thread-safe. */
public final class Jackson {

    public static final JsonFactory FACTORY = new JsonFactory();

    private Jackson() {}
}
