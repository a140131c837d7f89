package io.paddock.server.export;

import io.paddock.common.Acl;
import io.paddock.server.json.JsonText;
import io.paddock.server.tree.EphemeralOwner;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats the lines of an export file, each with its line feed: a header, and then one JSON object per znode. Thread-safe. */
public final class ExportLines {

    /** The part of a znode's stat that the file records. For the owner, see {@link EphemeralOwner}. */
    public record Metadata(
            long mzxid, int aclVersion, long ctime, long mtime, int dataVersion, int nextSequence, long owner) {}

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
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("export", 1);
        fields.put("root", root);
        if (parentSequence != 0) {
            fields.put("parentSequence", parentSequence);
        }
        if (gapAfterZxid != Long.MAX_VALUE) {
            fields.put("gapAfter", "0x" + Long.toHexString(gapAfterZxid));
        }
        return JsonText.compact(fields) + '\n';
    }

    /**
     * Returns the line of a znode.
     *
     * @param path relative to the root of the export, which is {@code "/"}
     * @param data null if the znode has none
     */
    public static String znode(String path, byte[] data, Metadata metadata, List<Acl> acl) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", path);
        putData(fields, data);
        fields.put("mzxid", "0x" + Long.toHexString(metadata.mzxid));
        fields.put("aclVersion", metadata.aclVersion);
        fields.put("ctime", metadata.ctime);
        fields.put("mtime", metadata.mtime);
        fields.put("dataVersion", metadata.dataVersion);
        fields.put("nextSequence", metadata.nextSequence);
        if (EphemeralOwner.isContainer(metadata.owner)) {
            fields.put("isContainer", true);
        } else if (EphemeralOwner.isTtl(metadata.owner)) {
            fields.put("ttlMs", EphemeralOwner.ttlMs(metadata.owner));
        } else if (EphemeralOwner.isSession(metadata.owner)) {
            fields.put("ephemeral", true);
        }
        fields.put("acl", acl.stream().map(ExportLines::fields).toList());
        return JsonText.compact(fields) + '\n';
    }

    /** Marks a znode's line as the last one of a complete export. {@code import --prune} requires the mark. */
    static String asLast(String line) {
        return line.substring(0, line.lastIndexOf('}')) + ",\"complete\":true}\n";
    }

    private static void putData(Map<String, Object> fields, byte[] data) {
        if (data == null) {
            fields.put("data", null);
            return;
        }
        try {
            fields.put(
                    "data",
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(data))
                            .toString());
        } catch (CharacterCodingException binary) {
            fields.put("data", Base64.getEncoder().encodeToString(data));
            fields.put("encoding", "base64");
        }
    }

    private static Map<String, Object> fields(Acl entry) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("scheme", entry.id().scheme());
        fields.put("id", entry.id().id());
        fields.put("perms", entry.perms());
        return fields;
    }
}
