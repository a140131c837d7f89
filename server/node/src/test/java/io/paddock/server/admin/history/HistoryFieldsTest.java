package io.paddock.server.admin.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Path;
import io.paddock.server.storage.history.HistoryPage;
import io.paddock.server.storage.history.Operation;
import io.paddock.server.storage.history.Position;
import io.paddock.server.storage.history.ZnodeChange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class HistoryFieldsTest {

    private static final String JSON =
            IntStream.range(0, 2_000).mapToObj(i -> "'" + i + "':[1,2,3]").collect(Collectors.joining(",", "{", "}"));

    @Test
    void eachChangeInALongLineIsShownAlsoThroughGzip() throws IOException {
        byte[] before = JSON.getBytes(UTF_8);
        byte[] after = JSON.replace("'180':[1,2,3", "'180':[1,2,7777")
                .replace("'1900':[1,", "'1900':[")
                .getBytes(UTF_8);

        assertThat(excerpts(before, after))
                .hasSize(5)
                .allMatch(line -> line.length() < 80)
                .anyMatch(line -> line.startsWith("+") && line.contains("'180':[1,2,7777]"))
                .anyMatch(line -> line.startsWith("+") && line.contains("'1900':[2,3]"))
                .isEqualTo(excerpts(gzip(before), gzip(after)));
    }

    @Test
    void aBinaryValueShowsItsChangedBytesButNoHash() {
        String id = "bob:5en6G6MezRroT3XKqkdPOmY/BfQ=B";
        assertThat(excerpts((id + "\1").getBytes(UTF_8), (id + "\2").getBytes(UTF_8)))
                .containsExactly("-bob:xB\\x01", "+bob:xB\\x02");
    }

    @Test
    void aValueWithVeryManyLinesShowsItsChange() {
        String lines = "a\n".repeat(30_000);
        assertThat(excerpts((lines + "old").getBytes(UTF_8), (lines + "new").getBytes(UTF_8))
                        .get(1))
                .endsWith("new");
    }

    @Test
    void decompressionIsBoundedForAValueAndForAPage() throws IOException {
        byte[] large = gzip(new byte[8 << 20]);

        Map<String, Object> page = page(large, large, 100);

        assertThat(HistoryClients.changesOf(page)).hasSize(16).noneMatch(change -> change.containsKey("excerpts"));
        assertThat(page).containsEntry("next", new Position(85, 0).toString());
    }

    @Test
    void corruptOrOddGzipStillGetsADiff() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            byte[] value = gzip(JSON.substring(0, 300).getBytes(UTF_8));
            value[random.nextInt(value.length)] = (byte) random.nextInt();
            assertThat(excerpts(new byte[1], value)).isNotEmpty();
        }
        byte[] empty = gzip(new byte[0]);
        ByteArrayOutputStream members = new ByteArrayOutputStream();
        IntStream.range(0, 13_000).forEach(i -> members.writeBytes(empty));
        assertThat(excerpts(new byte[1], members.toByteArray())).isNotEmpty();
    }

    private static List<String> excerpts(byte[] before, byte[] after) {
        List<?> lines = (List<?>)
                HistoryClients.changesOf(page(before, after, 1)).get(0).get("excerpts");
        return lines.stream().map(String::valueOf).toList();
    }

    private static Map<String, Object> page(byte[] before, byte[] after, int count) {
        List<ZnodeChange> changes = IntStream.range(0, count)
                .mapToObj(i -> new ZnodeChange(
                        new Position(count - i, 0),
                        1,
                        1,
                        Operation.SET_DATA,
                        Path.ROOT,
                        ZnodeChange.Cause.REQUEST,
                        true,
                        1,
                        state(after),
                        state(before)))
                .toList();
        return HistoryFields.of(
                HistoryParameters.parse(Map.of("path", List.of("/"))),
                new HistoryPage(changes, null, null, List.of(), List.of(), count));
    }

    private static ZnodeChange.State state(byte[] bytes) {
        return new ZnodeChange.State(new ZnodeChange.Value(bytes.length, bytes), null, null);
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(bytes);
        }
        return out.toByteArray();
    }
}
