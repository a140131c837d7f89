package io.paddock.server.json;

import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/**
 * Writes maps as JSON. People read the responses of the AdminServer too, so the layout is the same as in ZooKeeper. A long text is read
 * in chunks, by one thread at a time.
 */
public final class JsonText implements Iterator<String> {

    private final StringWriter out = new StringWriter();
    private final JsonGenerator json;
    private final int chunkChars;

    /** Iterators over the remaining members of the unfinished objects and arrays, innermost first. */
    private final ArrayDeque<Iterator<?>> open = new ArrayDeque<>();

    private JsonText(Map<String, ?> fields, boolean pretty, int chunkChars) {
        this.chunkChars = chunkChars;
        json = Jackson.generator(
                out, pretty ? new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")) : null);
        begin(fields);
    }

    /** Returns pretty-printed JSON. The values may be strings, numbers, booleans, null, and collections and maps of these. */
    public static String of(Map<String, ?> fields) {
        return new JsonText(fields, true, Integer.MAX_VALUE).next();
    }

    /** Like {@link #of}, but on one line. */
    public static String compact(Map<String, ?> fields) {
        return new JsonText(fields, false, Integer.MAX_VALUE).next();
    }

    /** Like {@link #of}, but in chunks. Each chunk except the last has at least {@code chunkChars} characters. */
    public static JsonText inChunks(Map<String, ?> fields, int chunkChars) {
        return new JsonText(fields, true, chunkChars);
    }

    @Override
    public boolean hasNext() {
        return !open.isEmpty();
    }

    @Override
    public String next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        while (hasNext() && out.getBuffer().length() < chunkChars) {
            step();
        }
        if (hasNext()) {
            json.flush();
        } else {
            json.close();
        }
        String chunk = out.toString();
        out.getBuffer().setLength(0);
        return chunk;
    }

    private void step() {
        Iterator<?> rest = open.element();
        boolean inObject = json.streamWriteContext().inObject();
        if (!rest.hasNext()) {
            open.pop();
            end(inObject);
        } else if (inObject) {
            Map.Entry<?, ?> field = (Map.Entry<?, ?>) rest.next();
            json.writeName(String.valueOf(field.getKey()));
            begin(field.getValue());
        } else {
            begin(rest.next());
        }
    }

    private void begin(Object value) {
        if (value instanceof Map<?, ?> fields) {
            json.writeStartObject();
            open.push(fields.entrySet().iterator());
        } else if (value instanceof Collection<?> elements) {
            json.writeStartArray();
            open.push(elements.iterator());
        } else {
            Jackson.writeScalar(json, value);
        }
    }

    private void end(boolean ofObject) {
        if (ofObject) {
            json.writeEndObject();
        } else {
            json.writeEndArray();
        }
    }
}
