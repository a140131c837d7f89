package io.paddock.common;

import java.util.Collection;
import java.util.Locale;

/** Suggests a known word for a misspelled word. */
public final class Spelling {

    private Spelling() {}

    /** Returns the known word with the smallest edit distance, ignoring case, or null if none is close. On a tie, returns the first. */
    public static String closest(String word, Collection<String> known) {
        String best = null;
        int bestDistance = 1 + Math.max(1, word.length() / 4);
        for (String candidate : known) {
            int distance = distance(word.toLowerCase(Locale.ROOT), candidate.toLowerCase(Locale.ROOT));
            if (distance < bestDistance) {
                best = candidate;
                bestDistance = distance;
            }
        }
        return best;
    }

    /** Counts the insertions, deletions, replacements and swaps of adjacent letters that turn one word into the other. */
    public static int distance(String from, String to) {
        // Only the last three rows are kept, because the word may be a whole line of a corrupt file.
        int[][] edits = new int[3][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            int[] row = edits[i % 3];
            int[] above = edits[(i + 2) % 3];
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    row[j] = i + j;
                    continue;
                }
                int replaced = above[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, 1 + Math.min(above[j], row[j - 1]));
                if (i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    row[j] = Math.min(row[j], 1 + edits[(i - 2) % 3][j - 2]);
                }
            }
        }
        return edits[from.length() % 3][to.length()];
    }
}
