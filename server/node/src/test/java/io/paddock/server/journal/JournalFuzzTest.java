package io.paddock.server.journal;

import static io.paddock.server.journal.SampleEvents.ALL;
import static io.paddock.server.journal.SampleEvents.SESSION;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.paddock.server.journal.story.ServerReport;
import io.paddock.server.journal.story.Story;
import io.paddock.server.json.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives the readers corrupt files and responses. {@code -Dseed} repeats a run, and {@code -Djournal.rounds} makes it longer. */
class JournalFuzzTest {

    private static final int ROUNDS = Integer.getInteger("journal.rounds", 300);
    private static final Excerpt.Live LIVE = new Excerpt.Live(1, 2_000, 5_000, 5_001, true, true, Map.of());
    private static final List<String> TOKENS = List.of(
            "null",
            "-1",
            "0",
            "99999999999999999999",
            "9223372036854775807",
            "1e999",
            "true",
            "[",
            "{",
            "}",
            "\"",
            ",",
            "\\u");

    private final long seed = Long.getLong("seed", new Random().nextLong());
    private final Random random = new Random(seed);

    @TempDir
    Path dataDir;

    private Excerpt read(String content) throws IOException {
        Path directory = Files.createDirectories(dataDir.resolve("session-journal"));
        Files.writeString(directory.resolve("journal.1"), content, ISO_8859_1);
        return JournalReader.read(dataDir, Set.of(SESSION));
    }

    private static String lineOf(JournalEvent event) {
        return new String(EventFormat.line(event), ISO_8859_1);
    }

    private String mutate(String text) {
        int from = random.nextInt(text.length());
        int to = Math.min(text.length(), from + random.nextInt(12));
        String replacement = switch (random.nextInt(6)) {
            case 0 -> "";
            case 1 -> Character.toString(random.nextInt(256));
            case 2 -> "\0".repeat(random.nextInt(random.nextInt(20) == 0 ? 200_000 : 50));
            case 3 -> "[".repeat(random.nextInt(3_000));
            case 4 -> Integer.toString(random.nextInt(10_000));
            default -> TOKENS.get(random.nextInt(TOKENS.size()));
        };
        return text.substring(0, from) + replacement + text.substring(to);
    }

    @Test
    void corruptionLosesOnlyTheLinesThatItTouchesAndInventsNone() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            StringBuilder content = new StringBuilder();
            List<JournalEvent> intact = new ArrayList<>();
            for (JournalEvent event : ALL) {
                String line = lineOf(event);
                boolean beginsLine = content.isEmpty() || content.charAt(content.length() - 1) == '\n';
                if (random.nextInt(5) == 0) {
                    line = mutate(line);
                } else if (beginsLine) {
                    intact.add(event);
                }
                content.append(line);
            }
            List<JournalEvent> found = read(content.toString()).events();
            assertThat(found).as("-Dseed=%d", seed).isSubsetOf(ALL).containsAll(intact);
        }
    }

    @Test
    void wrongFieldsWithAValidChecksumNeverBreakTheStory() {
        for (int round = 0; round < ROUNDS; round++) {
            StringBuilder content = new StringBuilder();
            for (JournalEvent event : ALL) {
                String rest = lineOf(event).substring(8).stripTrailing();
                rest = random.nextInt(3) == 0 ? mutate(rest) : rest;
                CRC32C crc = new CRC32C();
                crc.update(rest.getBytes(ISO_8859_1));
                content.append(HexFormat.of().toHexDigits((int) crc.getValue()) + rest + "\n");
            }
            assertThatCode(() -> tell(read(content.toString()).with(LIVE)))
                    .as("-Dseed=%d", seed)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void aMalformedResponseIsRefusedOrGivesAStory() {
        String response = JsonText.compact(new Excerpt(ALL, 1_000, 0, 0, LIVE).fields());
        int refused = 0;
        for (int round = 0; round < ROUNDS; round++) {
            Excerpt parsed;
            try {
                parsed = Excerpt.parse(mutate(response).getBytes(UTF_8));
            } catch (IllegalArgumentException malformed) {
                refused++;
                continue;
            }
            assertThatCode(() -> tell(parsed)).as("-Dseed=%d", seed).doesNotThrowAnyException();
        }
        assertThat(refused).as("-Dseed=%d", seed).isPositive();
    }

    private static void tell(Excerpt excerpt) {
        List<ServerReport> reports = List.of(
                ServerReport.of("server 1", excerpt, 4_990, 5_010),
                ServerReport.of("server 2", Excerpt.EMPTY.with(LIVE), 0, 20));
        assertThat(JsonText.compact(Story.of(SESSION, reports).fields())).contains("\"state\"");
        SessionSummary.of(List.of(excerpt))
                .values()
                .forEach(summary -> assertThat(summary.ending()).isNotNull());
    }
}
