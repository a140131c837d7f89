package io.paddock.client.cli.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** Compares two texts line by line, with Myers's algorithm. Owned by the calling thread. */
final class TextDiff {

    private static final int CONTEXT = 3;

    /** Bounds time and memory. A text with more edits is shown as replaced completely. */
    private static final int EDITS_MAX = 1_000;

    private final List<String> before;
    private final List<String> after;
    private final boolean[] removed;
    private final boolean[] added;

    private TextDiff(List<String> before, List<String> after) {
        this.before = before;
        this.after = after;
        this.removed = new boolean[before.size()];
        this.added = new boolean[after.size()];
    }

    /** Returns the hunks in the unified format. A hunk that covers both texts has no header. */
    static List<String> unified(List<String> before, List<String> after) {
        TextDiff diff = new TextDiff(before, after);
        if (before.isEmpty() || after.isEmpty() || !diff.markFewestEdits()) {
            Arrays.fill(diff.removed, true);
            Arrays.fill(diff.added, true);
        }
        return hunks(diff.allLines());
    }

    /** Element r of row d says how many old lines the best path with d edits gets through if r of its edits are removals. */
    private boolean markFewestEdits() {
        List<int[]> rows = new ArrayList<>();
        for (int edits = 0; edits <= EDITS_MAX; edits++) {
            int[] previous = edits == 0 ? new int[] {0} : rows.get(edits - 1);
            int[] row = new int[edits + 1];
            rows.add(row);
            for (int removals = 0; removals <= edits; removals++) {
                int x = endsWithAddition(previous, removals) ? previous[removals] : previous[removals - 1] + 1;
                int y = x + edits - 2 * removals;
                while (x < before.size() && y < after.size() && before.get(x).equals(after.get(y))) {
                    x++;
                    y++;
                }
                row[removals] = x;
                if (x >= before.size() && y >= after.size()) {
                    mark(rows, removals);
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean endsWithAddition(int[] previous, int removals) {
        return removals == 0 || (removals < previous.length && previous[removals - 1] < previous[removals]);
    }

    private void mark(List<int[]> rows, int allRemovals) {
        int removals = allRemovals;
        for (int edits = rows.size() - 2; edits >= 0; edits--) {
            int[] row = rows.get(edits);
            if (endsWithAddition(row, removals)) {
                added[row[removals] + edits - 2 * removals] = true;
            } else {
                removed[row[--removals]] = true;
            }
        }
    }

    private List<String> allLines() {
        List<String> lines = new ArrayList<>();
        int x = 0;
        int y = 0;
        while (x < before.size() || y < after.size()) {
            if (x < before.size() && removed[x]) {
                lines.add("-" + before.get(x++));
            } else if (added[y]) {
                lines.add("+" + after.get(y++));
            } else {
                lines.add(" " + before.get(x++));
                y++;
            }
        }
        return lines;
    }

    private static List<String> hunks(List<String> lines) {
        BitSet shown = new BitSet();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).startsWith(" ")) {
                shown.set(Math.max(0, i - CONTEXT), Math.min(lines.size(), i + CONTEXT + 1));
            }
        }
        if (shown.cardinality() == lines.size()) {
            return lines;
        }
        List<String> hunks = new ArrayList<>();
        long growth = 0;
        long additions = 0;
        for (int from = shown.nextSetBit(0); from >= 0; from = shown.nextSetBit(shown.nextClearBit(from))) {
            List<String> hunk = lines.subList(from, shown.nextClearBit(from));
            long plus = hunk.stream().filter(line -> line.startsWith("+")).count();
            long minus = hunk.stream().filter(line -> line.startsWith("-")).count();
            long start = from + 1 - additions;
            hunks.add("@@ -" + start + "," + (hunk.size() - plus) + " +" + (start + growth) + ","
                    + (hunk.size() - minus) + " @@");
            hunks.addAll(hunk);
            additions += plus;
            growth += plus - minus;
        }
        return hunks;
    }
}
