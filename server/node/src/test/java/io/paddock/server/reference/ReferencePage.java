package io.paddock.server.reference;

import static java.util.stream.Collectors.joining;

import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.admin.Word;
import io.paddock.server.config.ExitCode;
import io.paddock.server.config.Tunable;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Key.Scope;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.keys.TlsKeys;
import io.paddock.server.metrics.Metric;
import io.paddock.server.reference.CommentedSource.Section;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes the text of docs/operations/reference.md. Each page is built by one thread. */
final class ReferencePage {

    private static final String ALWAYS_ZERO = "### Metrics that are always 0";

    /** Returns the cells of a constant's row, without the description. */
    private interface Cells {
        List<String> of(String constant) throws ReflectiveOperationException, TlsProblem;
    }

    private final StringBuilder page = new StringBuilder();

    private ReferencePage() {}

    static String text() throws IOException, ReflectiveOperationException, TlsProblem {
        ReferencePage reference = new ReferencePage();
        reference.addIntroduction();
        reference.addSections(Keys.class, ReferencePage::key, "Key", "Default", "Set in");
        reference.addSections(TlsKeys.class, ReferencePage::tlsOption, "Keys", "Default");
        reference.addKeysWithoutEffect();
        reference.addSections(
                Word.class, name -> List.of(code(Word.valueOf(name).text())), "Command");
        reference.addSections(Metric.class, ReferencePage::metric, "Metric", "Kind");
        reference.addSections(
                ExitCode.class,
                name -> List.of(String.valueOf(ExitCode.valueOf(name).value())),
                "Code");
        return markdown(reference.page.toString());
    }

    /** Turns the markup of comments into Markdown, for a page in docs/operations. */
    static String markdown(String text) {
        return text.replaceAll("\\{@code\\s+([^}]+)}", "`$1`")
                .replaceAll("<a\\s+href=\"([^\"]+)\">([^<]+)</a>", "[$2]($1)")
                .replace("](docs/operations/", "](")
                .replace("](docs/", "](../");
    }

    private void addIntroduction() throws IOException {
        page.append("""
                <!-- Generated from the source code. Do not edit; see "Documentation" in CONTRIBUTING.md. -->

                # Reference

                This page lists every [configuration key](#configuration-keys), [four-letter command](#four-letter-commands),
                [metric](#metrics) and [exit code](#exit-codes). [Configuration](configuration.md) describes the files and the
                environment variables.

                ## Configuration keys

                A second name in a row is an alias. The column "Set in" says where the server reads a key:

                """);
        CommentedSource scopes = CommentedSource.of(Scope.class);
        for (Scope scope : Scope.values()) {
            page.append("- **" + setIn(scope) + "**: " + scopes.description(scope) + "\n");
        }
        page.append(
                "- **reload**: [`paddock reload`](maintenance.md#change-limits-without-a-restart) applies a change in"
                        + " `zoo.cfg`. The other keys need a restart.\n");
        page.append(
                "- **JMX**: this [attribute](monitoring.md#jmx) changes the value until the next restart or reload.\n");
    }

    private void addSections(Class<?> type, Cells cells, String... columns)
            throws IOException, ReflectiveOperationException, TlsProblem {
        for (Section section : CommentedSource.of(type).sections()) {
            addHeading(section);
            if (section.heading().equals(ALWAYS_ZERO)) {
                addUnmeasured(section);
            } else if (!section.descriptions().isEmpty()) {
                addTableHead(List.of(columns), "Meaning");
                for (var constant : section.descriptions().entrySet()) {
                    if (constant.getValue().isEmpty()) {
                        throw new IllegalStateException(
                                type.getSimpleName() + "." + constant.getKey() + " needs a Javadoc comment");
                    }
                    addRow(cells.of(constant.getKey()), constant.getValue());
                }
            }
        }
    }

    private void addUnmeasured(Section section) {
        page.append('\n');
        section.descriptions().forEach((name, description) -> {
            if (!description.isEmpty()) {
                throw new IllegalStateException("Move Metric." + name + " out of the section " + ALWAYS_ZERO);
            }
            page.append("- " + code(Metric.valueOf(name).shownAs()) + "\n");
        });
    }

    private void addKeysWithoutEffect() {
        page.append("""

                ## Keys without effect

                The server accepts these ZooKeeper keys and ignores them. At start it logs each one that is set to a value other than
                its default.
                """);
        addTableHead(List.of("Key", "Default"), "In ZooKeeper");
        for (Key key : Keys.all()) {
            if (key.meaning() != null) {
                addRow(List.of(names(key), value(key.fallback())), key.meaning());
            }
        }
    }

    private void addHeading(Section section) {
        if (!section.heading().isEmpty()) {
            page.append("\n" + section.heading() + "\n");
        }
        if (!section.introduction().isEmpty()) {
            page.append("\n" + String.join("\n", section.introduction()) + "\n");
        }
    }

    private void addTableHead(List<String> columns, String last) {
        page.append('\n');
        addRow(columns, last);
        page.append("|---".repeat(columns.size() + 1)).append("|\n");
    }

    private void addRow(List<String> cells, String last) {
        page.append("| " + String.join(" | ", cells) + " | " + last.replace("|", "\\|") + " |\n");
    }

    private static List<String> key(String constant) throws ReflectiveOperationException {
        Key key = (Key) Keys.class.getField(constant).get(null);
        return List.of(names(key), value(key.fallback()), setIn(key.scope()) + atRunTime(key));
    }

    private static String atRunTime(Key key) {
        return Stream.of(Tunable.values())
                .filter(setting -> setting.key().equals(key))
                .map(setting -> ", reload" + (setting.attribute() == null ? "" : ", JMX " + code(setting.attribute())))
                .collect(joining());
    }

    private static String setIn(Scope scope) {
        return switch (scope) {
            case FILE -> "file";
            case PREFIXED -> "both";
            case PREFIXED_OR_BARE -> "any";
            case BARE -> "`-D`";
        };
    }

    /** The defaults are what {@link TlsSettings} makes of an empty configuration. */
    private static List<String> tlsOption(String constant) throws TlsProblem {
        TlsKeys.Option option = TlsKeys.Option.valueOf(constant);
        String clients = value(tlsValue(option, TlsSettings.read(TlsKeys.CLIENTS, name -> null, false)));
        String servers = value(tlsValue(option, TlsSettings.read(TlsKeys.SERVERS, name -> null, true)));
        return List.of(
                option.keys().stream().map(ReferencePage::names).collect(joining(", ")),
                clients.equals(servers) ? clients : clients + " for clients, " + servers + " between servers");
    }

    private static String tlsValue(TlsKeys.Option option, TlsSettings settings) {
        return switch (option) {
            case CLIENT_AUTH -> settings.clientCertificate().name().toLowerCase(Locale.ROOT);
            case ENABLED_PROTOCOLS -> String.join(",", settings.protocols());
            case HOSTNAME_VERIFICATION -> String.valueOf(settings.checksServerName());
            case CLIENT_HOSTNAME_VERIFICATION -> String.valueOf(settings.checksClientName());
            case ALLOW_REVERSE_DNS_LOOKUP -> String.valueOf(settings.reverseNames());
            case CRL -> String.valueOf(settings.revocationLists());
            case OCSP -> String.valueOf(settings.revocationQuestions());
            default -> null;
        };
    }

    private static List<String> metric(String constant) {
        Metric metric = Metric.valueOf(constant);
        String kind = switch (metric.kind()) {
            case GAUGE, FRACTION -> "gauge";
            case ROLE_GAUGE -> "optional gauge";
            case COUNTER -> "counter";
            case SUMMARY -> "summary";
            case DETAILED -> "summary with percentiles";
            case LATENCY -> "`avg_`, `min_`, `max_`";
            case SIZES -> "`last_`, `min_`, `max_`";
            case GAUGE_BY_KEY -> "gauge by key";
            case COUNTER_BY_KEY -> "counter by key";
            case SUMMARY_BY_KEY -> "summary by key";
            case DETAILED_BY_KEY -> "summary with percentiles, by key";
        };
        return List.of(code(metric.shownAs()), kind);
    }

    private static String names(Key key) {
        return Stream.concat(Stream.of(key.name()), key.aliases().stream())
                .map(ReferencePage::code)
                .collect(joining(", "));
    }

    private static String value(String text) {
        if (text == null) {
            return "none";
        }
        return text.isEmpty() ? "empty" : code(text);
    }

    private static String code(String text) {
        return "`" + text + "`";
    }
}
