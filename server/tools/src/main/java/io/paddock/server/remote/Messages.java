package io.paddock.server.remote;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Combines the error messages from several servers or connection attempts, so that the user reads each sentence once. */
public final class Messages {

    private static final String SENTENCE_END = ". ";
    private static final String SUBJECT_END = ": ";

    private Messages() {}

    /**
     * Joins the messages into one paragraph. A repeated sentence is usually advice, so only its last occurrence is kept, after all the
     * reasons.
     */
    public static String join(List<String> messages) {
        List<String> sentences = new ArrayList<>();
        for (String message : messages) {
            for (String sentence : message.replaceFirst("\\.$", "").split("\\. ", -1)) {
                sentences.remove(sentence);
                sentences.add(sentence);
            }
        }
        return String.join(SENTENCE_END, sentences) + ".";
    }

    /**
     * Groups lines of the form {@code server 2: PROBLEM} by problem, and spells out each problem only in its first line. A problem of one
     * sentence is repeated, because a reference to it is hardly shorter.
     */
    public static List<String> withoutRepeats(Collection<String> lines) {
        Map<String, List<String>> byProblem = new LinkedHashMap<>();
        for (String line : lines) {
            int subjectEnd = line.indexOf(SUBJECT_END);
            String problem = subjectEnd < 0 ? line : line.substring(subjectEnd);
            List<String> group = byProblem.computeIfAbsent(problem, first -> new ArrayList<>());
            boolean refers = subjectEnd >= 0 && !group.isEmpty() && problem.contains(SENTENCE_END);
            group.add(refers ? line.substring(0, subjectEnd) + ": The same problem." : line);
        }
        return byProblem.values().stream().flatMap(List::stream).toList();
    }
}
