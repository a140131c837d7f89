package io.paddock.benchmarks;

import java.util.ArrayList;
import java.util.List;

/**
 * A tree of some width: {@code /bench}, folders in it, and in each folder the same number of leaves.
 *
 * @param leaves how many there are in all
 * @param leavesPerFolder how many of them share a folder
 */
record Paths(int leaves, int leavesPerFolder) {

    static final String TOP = "/bench";

    int folders() {
        return (leaves + leavesPerFolder - 1) / leavesPerFolder;
    }

    String folder(int index) {
        return TOP + "/service-" + padded(index, 4);
    }

    String leaf(int index) {
        return folder(index / leavesPerFolder) + "/instance-" + padded(index, 6);
    }

    /** A formatter would take longer than the server does for the znode. */
    private static String padded(int number, int digits) {
        String text = Integer.toString(number);
        return "0".repeat(Math.max(0, digits - text.length())) + text;
    }

    /** Every path, parents first. */
    List<String> all() {
        List<String> all = new ArrayList<>();
        all.add(TOP);
        for (int i = 0; i < folders(); i++) {
            all.add(folder(i));
        }
        for (int i = 0; i < leaves; i++) {
            all.add(leaf(i));
        }
        return all;
    }
}
