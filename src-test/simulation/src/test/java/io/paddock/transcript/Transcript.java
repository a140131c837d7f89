package io.paddock.transcript;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One transcript file: a sentence that describes it, the server's initial state, and then the input lines. Indented
 * lines are the server's actions, which {@link #play} regenerates.
 */
record Transcript(Path file, List<String> lines) {

    private static final String ANSWER = "    ";

    private static final String AFTER = "after <file>";
    private static final String ALONE = "server <sid> is alone";
    private static final String NEW = "server <sid> of <sids> is new";
    private static final String MEMBER = "server <sid> of <sids> has epoch <epoch> and <zxid>";

    static Transcript read(Path file) throws IOException {
        Transcript transcript = new Transcript(file, Files.readAllLines(file));
        if (transcript.shows().isEmpty()) {
            throw transcript.wrong(0, "the first line must be '# ' and a sentence that describes the transcript");
        }
        return transcript;
    }

    static List<Transcript> all(Path directory) throws IOException {
        List<Transcript> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".txt"))
                    .sorted()
                    .toList()) {
                all.add(read(file));
            }
        }
        return all;
    }

    String name() {
        return file.getFileName().toString();
    }

    /** What it shows. */
    String shows() {
        return lines.stream()
                .takeWhile(line -> line.startsWith("# "))
                .map(line -> line.substring(2))
                .collect(Collectors.joining(" "));
    }

    /** The whole file as it ought to be: with what the server does today. */
    List<String> play() throws IOException {
        List<String> played = new ArrayList<>();
        play(played);
        return played;
    }

    private OneServer play(List<String> played) throws IOException {
        OneServer server = null;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.startsWith(ANSWER)) {
                continue;
            }
            played.add(line);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            try {
                if (server == null) {
                    server = begin(line, i);
                } else {
                    happen(line, i, server);
                }
            } catch (IllegalArgumentException e) {
                throw wrong(i, e.getMessage());
            }
            server.take().forEach(answer -> played.add(ANSWER + answer));
        }
        return server;
    }

    private OneServer begin(String line, int index) throws IOException {
        Matcher after = Sentence.pattern(AFTER).matcher(line);
        if (after.matches()) {
            if (after.group(1).compareTo(name()) >= 0 || !Files.exists(file.resolveSibling(after.group(1)))) {
                throw wrong(index, "'after' must name an existing transcript that sorts before this one");
            }
            OneServer server = read(file.resolveSibling(after.group(1))).play(new ArrayList<>());
            server.take();
            return server;
        }
        Matcher member = Sentence.pattern(MEMBER).matcher(line);
        Matcher newcomer = Sentence.pattern(NEW).matcher(line);
        Matcher alone = Sentence.pattern(ALONE).matcher(line);
        OneServer server;
        if (member.matches()) {
            server = new OneServer(Long.parseLong(member.group(1)), sids(member.group(2)));
            server.disk().begin(Long.parseLong(member.group(3)), Long.decode(member.group(4)));
        } else if (newcomer.matches()) {
            server = new OneServer(Long.parseLong(newcomer.group(1)), sids(newcomer.group(2)));
        } else if (alone.matches()) {
            server = new OneServer(Long.parseLong(alone.group(1)), List.of());
        } else {
            throw unknown(index, List.of(AFTER, ALONE, NEW, MEMBER));
        }
        server.start();
        return server;
    }

    private static List<Long> sids(String text) {
        return Pattern.compile(",").splitAsStream(text).map(Long::valueOf).toList();
    }

    private void happen(String line, int index, OneServer server) {
        for (Sentence sentence : Sentence.ALL) {
            Matcher matcher = sentence.pattern().matcher(line);
            if (matcher.matches()) {
                sentence.meaning().accept(server, new Sentence.LineArguments(matcher));
                return;
            }
        }
        throw unknown(index, Sentence.ALL.stream().map(Sentence::shape).toList());
    }

    private IllegalStateException unknown(int index, List<String> shapes) {
        return wrong(
                index,
                "'" + lines.get(index) + "' is not valid here. Expected one of:\n  " + String.join("\n  ", shapes));
    }

    private IllegalStateException wrong(int index, String why) {
        return new IllegalStateException(file + ":" + (index + 1) + ": " + why);
    }
}
