import io.paddock.server.command.PaddockMain;
import io.paddock.server.command.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Writes the manual page, the completion and the changelog of the Debian package. The build runs this source file with the tools on the class path.
 * The output must not depend on the machine or the time.
 *
 * <p>Arguments: the root of the checkout, the output directory, the version, and {@code project.build.outputTimestamp}.
 */
final class PackageDocs {

    /** Keeps picocli from wrapping lines, which is the job of {@code man}. */
    private static final int UNWRAPPED_COLUMNS = 1000;

    /** RFC 1952: the position of the header's field XFL, and its value for the best compression. */
    private static final int GZIP_XFL_OFFSET = 8;

    private static final byte GZIP_XFL_BEST = 2;

    private PackageDocs() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Locale.setDefault(Locale.US);
        Path root = Path.of(arguments[0]);
        Path sources = root.resolve("server/src/deb");
        Path output = Files.createDirectories(Path.of(arguments[1]));
        String version = arguments[2];
        OffsetDateTime date = parseTimestamp(arguments[3]);

        Files.write(output.resolve("paddock.1.gz"), gzip(manualPage(sources.resolve("paddock.1.in"), version, date)));
        Files.writeString(output.resolve("completion"), completion());
        Files.write(output.resolve("changelog.gz"), gzip(changelog(sources.resolve("control/control"), version, date)));
        Files.write(output.resolve("NEWS.gz"), gzip(Files.readString(root.resolve("CHANGELOG.md"))));
    }

    /** Maven accepts ISO 8601, or seconds as in {@code SOURCE_DATE_EPOCH}. */
    private static OffsetDateTime parseTimestamp(String text) {
        return text.matches("\\d+")
                ? Instant.ofEpochSecond(Long.parseLong(text)).atOffset(ZoneOffset.UTC)
                : OffsetDateTime.parse(text);
    }

    private static String manualPage(Path template, String version, OffsetDateTime date) throws IOException {
        StringBuilder commands = new StringBuilder();
        appendSubcommands(commands, PaddockMain.parser().setUsageHelpWidth(UNWRAPPED_COLUMNS));
        return Files.readString(template)
                .replace("@DATE@", date.toLocalDate().toString())
                .replace("@VERSION@", version)
                .replace("@COMMANDS@", commands.toString().strip());
    }

    private static void appendSubcommands(StringBuilder page, CommandLine parent) {
        for (CommandLine command : parent.getSubcommands().values()) {
            if (!command.getCommandSpec().usageMessage().hidden()) {
                appendCommand(page, command.getCommandSpec());
                appendSubcommands(page, command);
            }
        }
    }

    private static void appendCommand(StringBuilder page, CommandSpec command) {
        command.usageMessage().abbreviateSynopsis(true);
        Help help = new Help(command, Help.defaultColorScheme(Help.Ansi.OFF));
        page.append(".SS ").append(roffLines(command.qualifiedName()));
        appendParagraph(page, help.header());
        appendParagraph(page, help.synopsisHeading() + help.synopsis(0));
        appendParagraph(page, help.description());
        command.positionalParameters().forEach(parameter -> appendArgument(page, parameter.paramLabel(), parameter));
        for (OptionSpec option : command.options()) {
            String value = help.parameterLabelRenderer()
                    .renderParameterLabel(option, Help.Ansi.OFF, List.of())
                    .toString();
            appendArgument(page, String.join(", ", option.names()) + value, option);
        }
        appendParagraph(page, help.footer());
    }

    private static void appendParagraph(StringBuilder page, String text) {
        if (!text.isBlank()) {
            page.append(".PP\n").append(roffLines(text));
        }
    }

    private static void appendArgument(StringBuilder page, String label, ArgSpec argument) {
        if (!argument.hidden()) {
            page.append(".TP\n.B ").append(roffLines(label));
            page.append(roffLines(String.join(" ", argument.description())));
        }
    }

    private static String roffLines(String text) {
        return text.lines().map(line -> escape(line) + "\n").collect(Collectors.joining(".br\n"));
    }

    /** roff would take a leading dot as a request, and print typographic hyphens and quotes that a shell does not accept. */
    private static String escape(String line) {
        return (line.startsWith(".") ? "\\&" : "")
                + line.replace("\\", "\\e")
                        .replace("-", "\\-")
                        .replace("'", "\\(aq")
                        .replace("\"", "\\(dq")
                        .replace("`", "\\(ga")
                        .replace("^", "\\(ha")
                        .replace("~", "\\(ti");
    }

    /** bash sources the file, so it names no interpreter. */
    private static String completion() throws IOException, InterruptedException {
        ByteArrayOutputStream script = new ByteArrayOutputStream();
        int code = PaddockMain.run(new Terminal(script, System.err, Map.of()), "completion");
        if (code != 0) {
            throw new IOException("paddock completion exited with " + code);
        }
        return script.toString(StandardCharsets.UTF_8)
                .lines()
                .dropWhile(line -> line.startsWith("#!"))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Debian's tools need this file in the format of deb-changelog(5). The release notes go into NEWS.gz. */
    private static String changelog(Path control, String version, OffsetDateTime date) throws IOException {
        String field = "Maintainer: ";
        String maintainer = Files.readAllLines(control).stream()
                .filter(line -> line.startsWith(field))
                .findFirst()
                .orElseThrow(() -> new IOException(control + " has no Maintainer field"))
                .substring(field.length());
        String time = DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss Z").format(date);
        return """
                paddock (%1$s) stable; urgency=medium

                  * Release %1$s. /usr/share/doc/paddock/NEWS.gz lists the changes of every
                    release, and what to do before an upgrade.

                 -- %2$s  %3$s
                """.formatted(version, maintainer, time);
    }

    /** Debian requires the best compression. Java does not record the level in the header, where lintian reads it. */
    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        try (OutputStream out = new BestGzipStream(buffer)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        byte[] compressed = buffer.toByteArray();
        compressed[GZIP_XFL_OFFSET] = GZIP_XFL_BEST;
        return compressed;
    }

    private static final class BestGzipStream extends GZIPOutputStream {
        BestGzipStream(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }
}
