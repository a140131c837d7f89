package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.admin.Word;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Key.Scope;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.keys.TlsKeys;
import io.paddock.server.metrics.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares docs/operations/reference.md with the server. A new key, metric or four-letter command needs a row there.
 * {@code -Dreference.rewrite=true} regenerates the table of keys without effect.
 */
class ReferenceTest {

    private static final Path PAGE = Path.of(System.getProperty("paddock.root"), "docs/operations/reference.md");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final String KEYS = "## Configuration keys";
    private static final String TLS_KEYS = "### TLS stores and protocols";
    private static final String WITHOUT_EFFECT = "## Keys without effect";

    /** Leaving these unset differs from setting them to their fallback, so the page must not call that the default. */
    private static final Set<Key> WITHOUT_DEFAULT =
            Set.of(Keys.FIPS_MODE, Keys.PURGE_INTERVAL, Keys.OBSERVER_SYNC_ENABLED, Keys.IO_THREADS);

    /** The cells of a row of a table. */
    private static List<String> cells(String row) {
        return Arrays.stream(row.split("\\|", -1)).map(String::strip).skip(1).toList();
    }

    private static List<String> names(String text) {
        return CODE.matcher(text).results().map(match -> match.group(1)).toList();
    }

    /** The rows below a heading, without head and line. */
    private static List<String> rows(String heading) throws IOException {
        return section(heading).stream()
                .filter(line -> line.startsWith("| ") && line.contains("`"))
                .toList();
    }

    /** The lines below a heading, including its subsections. */
    private static List<String> section(String heading) throws IOException {
        List<String> lines = Files.readAllLines(PAGE);
        int from = lines.indexOf(heading) + 1;
        assertThat(from).as("%s in %s", heading, PAGE).isPositive();
        String nextSection = "#{1," + heading.indexOf(' ') + "} .*";
        int to = from;
        while (to < lines.size() && !lines.get(to).matches(nextSection)) {
            to++;
        }
        return lines.subList(from, to);
    }

    /** The rows of keys with their full names. The TLS table omits the two prefixes. */
    private static List<String> keyRows() throws IOException {
        List<String> rows = new ArrayList<>(rows(KEYS));
        rows.removeAll(rows(TLS_KEYS));
        return rows;
    }

    @Test
    void everyKeyThatIsReadHasOneRow() throws IOException {
        List<String> written = new ArrayList<>();
        for (String row : keyRows()) {
            written.add(names(cells(row).get(0)).get(0));
        }
        for (String row : rows(TLS_KEYS)) {
            for (String name : names(cells(row).get(0))) {
                written.add(TlsKeys.CLIENTS + name);
                written.add(TlsKeys.SERVERS + name);
            }
        }
        assertThat(written)
                .as("the keys in %s", PAGE)
                .containsExactlyInAnyOrderElementsOf(Keys.all().stream()
                        .filter(key -> key.meaning() == null)
                        .map(Key::name)
                        .toList());
    }

    @Test
    void eachKeyOfThePageIsReadWhereAndWithTheDefaultThatItSays() throws IOException {
        for (String row : keyRows()) {
            List<String> written = names(cells(row).get(0));
            Key key = Keys.named(written.get(0));
            assertThat(key).as(row).isNotNull();
            assertThat(written.subList(1, written.size())).as(row).isEqualTo(key.aliases());
            assertThat(cells(row).get(1))
                    .as(row)
                    .isEqualTo(shown(WITHOUT_DEFAULT.contains(key) ? null : key.fallback()));
            assertThat(cells(row).get(2)).as(row).isEqualTo(setIn(key.scope()));
        }
    }

    private static String setIn(Scope scope) {
        return switch (scope) {
            case FILE -> "file";
            case PREFIXED, PREFIXED_OR_BARE -> "both";
            case BARE -> "`-D`";
        };
    }

    private static String shown(String fallback) {
        if (fallback == null) {
            return "none";
        }
        return fallback.isEmpty() ? "empty" : "`" + fallback + "`";
    }

    @Test
    void everyKeyWithoutEffectIsThereWithWhatItIsInZooKeeper() throws IOException {
        List<String> expected = Keys.all().stream()
                .filter(key -> key.meaning() != null)
                .map(key -> "| " + row(key) + " | " + shown(key.fallback()) + " | " + key.meaning() + " |")
                .toList();
        if (Boolean.getBoolean("reference.rewrite")) {
            rewrite(expected);
        }
        assertThat(rows(WITHOUT_EFFECT)).containsExactlyElementsOf(expected);
    }

    private static String row(Key key) {
        return Stream.concat(Stream.of(key.name()), key.aliases().stream())
                .map(name -> "`" + name + "`")
                .collect(Collectors.joining(", "));
    }

    private static void rewrite(List<String> rows) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(PAGE));
        lines.removeAll(rows(WITHOUT_EFFECT));
        int head = lines.indexOf(WITHOUT_EFFECT);
        while (!lines.get(head).startsWith("|---")) {
            head++;
        }
        lines.addAll(head + 1, rows);
        Files.write(PAGE, lines);
    }

    @Test
    void everyMetricIsThereOnce() throws IOException {
        List<String> written = new ArrayList<>();
        for (String line : section("## Metrics")) {
            if (line.startsWith("| `")) {
                written.addAll(names(cells(line).get(0)));
            } else if (line.startsWith("`")) {
                written.addAll(names(line)); // Those that stay 0.
            }
        }
        assertThat(written)
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(Metric.values()).map(Metric::shownAs).toList());
    }

    @Test
    void everyFourLetterWordIsThereOnce() throws IOException {
        List<String> written = rows("## Four-letter commands").stream()
                .flatMap(row -> names(cells(row).get(0)).stream())
                .toList();
        assertThat(written)
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(Word.values()).map(Word::text).toList());
    }

    @Test
    void everyExitCodeIsThere() throws IOException {
        String written = String.join("\n", section("## Exit codes"));
        List<Integer> numbers = Pattern.compile("\\d+")
                .matcher(written)
                .results()
                .map(MatchResult::group)
                .map(Integer::valueOf)
                .toList();
        assertThat(numbers)
                .containsAll(
                        Arrays.stream(ExitCode.values()).map(ExitCode::value).toList());
    }
}
