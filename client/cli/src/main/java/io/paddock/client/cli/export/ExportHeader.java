package io.paddock.client.cli.export;

import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Json;
import java.io.IOException;
import java.io.StringReader;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The first line of an export, by which an import knows it: {@code {"export":1,"root":"/app"}}.
 *
 * @param root what was exported, as an absolute path
 * @param chroot the chroot of the session that exported it; empty for none
 * @param parentSequence the sequence counter of the root's parent; 0 if unknown
 * @param gapAfter the zxid after which the export's source lacked transactions, or null
 */
public record ExportHeader(String root, String chroot, int parentSequence, String gapAfter) {

    private static final int VERSION = 1;

    public ExportHeader(String root, String chroot) {
        this(root, chroot, 0, null);
    }

    public String line() {
        Fields fields = Fields.of("export", VERSION).and("root", root);
        return Json.line(chroot.isEmpty() ? fields : fields.and("chroot", chroot));
    }

    /** @throws IOException if the line is no such thing */
    static ExportHeader parse(String line) throws IOException {
        try (JsonParser json = Json.parser(new StringReader(line == null ? "" : line))) {
            return read(json);
        } catch (IOException | JacksonException e) {
            throw new IOException("its first line is not a supported export header", e);
        }
    }

    /** Reads the next value. Other fields are ignored, because they cannot change what is stored. */
    static ExportHeader read(JsonParser json) throws IOException {
        String expected = "expected a header such as {\"export\":1,\"root\":\"/app\"}";
        JsonToken first = json.nextToken();
        if (first == JsonToken.START_ARRAY) {
            throw new IOException("the file is a JSON array; " + expected + ". jq '.[]' unpacks an array");
        } else if (first != JsonToken.START_OBJECT) {
            throw new IOException("this is not an export; " + expected);
        }
        Long version = null;
        String root = null;
        String chroot = "";
        int parentSequence = 0;
        String gapAfter = null;
        JsonFields fields = new JsonFields(json);
        while (fields.next()) {
            switch (fields.name()) {
                case "export" -> version = fields.number();
                case "root" -> root = fields.path();
                case "chroot" -> chroot = fields.text("a path such as \"/app\"");
                case "parentSequence" -> parentSequence = fields.int32();
                case "gapAfter" -> gapAfter = fields.text("a zxid such as \"0x1f\"");
                default -> fields.skip();
            }
        }
        if (version == null || root == null) {
            throw new IOException("\"" + (version == null ? "export" : "root") + "\" is missing; " + expected);
        } else if (version != VERSION) {
            throw new IOException("\"export\" is " + version + "; this release reads only version " + VERSION);
        }
        return new ExportHeader(root, chroot, parentSequence, gapAfter);
    }
}
