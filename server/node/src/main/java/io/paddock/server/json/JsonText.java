package io.paddock.server.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;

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
        try {
            json = Jackson.FACTORY.createGenerator(out);
            if (pretty) {
                DefaultPrettyPrinter printer = new DefaultPrettyPrinter();
                printer.indentObjectsWith(new DefaultIndenter("  ", "\n"));
                json.setPrettyPrinter(printer);
            }
            begin(fields);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write JSON to a string", e);
        }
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
        try {
            while (hasNext() && out.getBuffer().length() < chunkChars) {
                step();
            }
            if (hasNext()) {
                json.flush();
            } else {
                json.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write JSON to a string", e);
        }
        String chunk = out.toString();
        out.getBuffer().setLength(0);
        return chunk;
    }

    private void step() throws IOException {
        Iterator<?> rest = open.element();
        boolean inObject = json.getOutputContext().inObject();
        if (!rest.hasNext()) {
            open.pop();
            end(inObject);
        } else if (inObject) {
            Map.Entry<?, ?> field = (Map.Entry<?, ?>) rest.next();
            json.writeFieldName(String.valueOf(field.getKey()));
            begin(field.getValue());
        } else {
            begin(rest.next());
        }
    }

    private void begin(Object value) throws IOException {
        if (value instanceof Map<?, ?> fields) {
            json.writeStartObject();
            open.push(fields.entrySet().iterator());
        } else if (value instanceof Collection<?> elements) {
            json.writeStartArray();
            open.push(elements.iterator());
        } else {
            json.writePOJO(value); // Without a codec, this accepts only strings, numbers, booleans and null.
        }
    }

    private void end(boolean ofObject) throws IOException {
        if (ofObject) {
            json.writeEndObject();
        } else {
            json.writeEndArray();
        }
    }
}
