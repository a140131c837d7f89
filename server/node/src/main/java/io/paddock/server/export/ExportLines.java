package io.paddock.server.export;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.paddock.common.Acl;
import io.paddock.server.tree.EphemeralOwner;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Formats the lines of an export file, each with its line feed: a header, and then one JSON object per znode. Thread-safe. */
public final class ExportLines {

    private static final JsonFactory FACTORY = new JsonFactory();

    /** The part of a znode's stat that the file records. For the owner, see {@link EphemeralOwner}. */
    public record Metadata(
            long mzxid, int aclVersion, long ctime, long mtime, int dataVersion, int nextSequence, long owner) {}

    private interface Fields {
        void write(JsonGenerator json) throws IOException;
    }

    private ExportLines() {}

    /** Returns the first line, which names the absolute path of the exported subtree. */
    public static String header(String root) {
        return header(root, 0, Long.MAX_VALUE);
    }

    /**
     * Returns a header that also records the sequence counter of the root's parent, and the last zxid before a gap in the history. A
     * counter of 0 and a zxid of {@link Long#MAX_VALUE} are omitted.
     */
    static String header(String root, int parentSequence, long gapAfterZxid) {
        return line(json -> {
            json.writeNumberField("export", 1);
            json.writeStringField("root", root);
            if (parentSequence != 0) {
                json.writeNumberField("parentSequence", parentSequence);
            }
            if (gapAfterZxid != Long.MAX_VALUE) {
                json.writeStringField("gapAfter", "0x" + Long.toHexString(gapAfterZxid));
            }
        });
    }

    /**
     * Returns the line of a znode.
     *
     * @param path relative to the root of the export, which is {@code "/"}
     * @param data null if the znode has none
     */
    public static String znode(String path, byte[] data, Metadata metadata, List<Acl> acl) {
        return line(json -> {
            json.writeStringField("path", path);
            writeData(json, data);
            json.writeStringField("mzxid", "0x" + Long.toHexString(metadata.mzxid));
            json.writeNumberField("aclVersion", metadata.aclVersion);
            json.writeNumberField("ctime", metadata.ctime);
            json.writeNumberField("mtime", metadata.mtime);
            json.writeNumberField("dataVersion", metadata.dataVersion);
            json.writeNumberField("nextSequence", metadata.nextSequence);
            if (EphemeralOwner.isContainer(metadata.owner)) {
                json.writeBooleanField("isContainer", true);
            } else if (EphemeralOwner.isTtl(metadata.owner)) {
                json.writeNumberField("ttlMs", EphemeralOwner.ttlMs(metadata.owner));
            } else if (EphemeralOwner.isSession(metadata.owner)) {
                json.writeBooleanField("ephemeral", true);
            }
            json.writeArrayFieldStart("acl");
            for (Acl entry : acl) {
                json.writeStartObject();
                json.writeStringField("scheme", entry.id().scheme());
                json.writeStringField("id", entry.id().id());
                json.writeNumberField("perms", entry.perms());
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private static void writeData(JsonGenerator json, byte[] data) throws IOException {
        if (data == null) {
            json.writeNullField("data");
            return;
        }
        try {
            json.writeStringField(
                    "data",
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(data))
                            .toString());
        } catch (CharacterCodingException binary) {
            json.writeStringField("data", Base64.getEncoder().encodeToString(data));
            json.writeStringField("encoding", "base64");
        }
    }

    private static String line(Fields fields) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write JSON to a string", e);
        }
        return text.append('\n').toString();
    }
}
