package io.paddock.server.json;

import java.io.OutputStream;
import java.io.Writer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;

/** Creates the server's JSON parsers and generators. Their exceptions are unchecked. Thread-safe. */
public final class Jackson {

    private static final JsonFactory FACTORY = new JsonFactory();

    private Jackson() {}

    public static JsonParser parser(byte[] bytes, int from, int length) {
        return FACTORY.createParser(ObjectReadContext.empty(), bytes, from, length);
    }

    /** Returns a generator of UTF-8 on one line. */
    public static JsonGenerator generator(OutputStream out) {
        return FACTORY.createGenerator(ObjectWriteContext.empty(), out);
    }

    /** Returns a generator with that layout, or for one line if the layout is null. */
    static JsonGenerator generator(Writer out, PrettyPrinter layout) {
        ObjectWriteContext context = new ObjectWriteContext.Base() {
            @Override
            public PrettyPrinter getPrettyPrinter() {
                return layout;
            }
        };
        return FACTORY.createGenerator(context, out);
    }

    /** Writes a string, a number, a boolean or null. */
    public static void writeScalar(JsonGenerator json, Object value) {
        switch (value) {
            case null -> json.writeNull();
            case String text -> json.writeString(text);
            case Boolean flag -> json.writeBoolean(flag);
            case Double real -> json.writeNumber(real);
            case Float real -> json.writeNumber(real);
            case Number exact -> json.writeNumber(exact.toString());
            default -> throw new IllegalArgumentException("JSON has no scalar for " + value.getClass());
        }
    }
}
