package io.paddock.server.toolkit;

import java.io.IOException;

/**
 * Compares the sorted znodes of two trees, and prints those whose difference exceeds a threshold.
 *
 * @param debug print each comparison and, as with {@code interactive}, also the znodes within the thresholds
 */
record NodeComparison(
        TextOutput out,
        ComparedTree left,
        ComparedTree right,
        long bytesMax,
        long countMax,
        boolean debug,
        boolean interactive) {

    void compare(int[] leftNodes, int[] rightNodes) throws IOException {
        int l = 0;
        int r = 0;
        String leftLabel = label(left, leftNodes, l);
        String rightLabel = label(right, rightNodes, r);
        while (leftLabel != null || rightLabel != null) {
            int order = order(leftLabel, rightLabel);
            if (order == 0) {
                reportDifference(leftLabel, leftNodes[l], rightNodes[r]);
            } else if (order < 0) {
                reportOneSided("left", left, leftLabel, leftNodes[l]);
            } else {
                reportOneSided("right", right, rightLabel, rightNodes[r]);
            }
            if (order <= 0) {
                leftLabel = label(left, leftNodes, ++l);
            }
            if (order >= 0) {
                rightLabel = label(right, rightNodes, ++r);
            }
        }
    }

    private static String label(ComparedTree tree, int[] nodes, int at) {
        return at < nodes.length ? tree.outline().path(nodes[at]) : null;
    }

    /** Compares two paths. Null sorts last. */
    private int order(String leftLabel, String rightLabel) throws IOException {
        if (leftLabel == null || rightLabel == null) {
            return leftLabel == null ? 1 : -1;
        }
        int order = leftLabel.compareTo(rightLabel);
        if (debug) {
            out.line("Comparing " + leftLabel + " to " + rightLabel);
            out.line(order == 0 ? "same" : order < 0 ? "left is less" : "right is less");
        }
        return order;
    }

    private void reportOneSided(String side, ComparedTree tree, String label, int node) throws IOException {
        long bytes = tree.outline().bytes(node);
        int count = tree.outline().descendants(node);
        if (bytes > bytesMax || count > countMax) {
            out.line("Node " + label + " found only in " + side + " tree. Descendant size: " + bytes
                    + ". Descendant count: " + count);
        } else if (debug || interactive) {
            out.line("Filtered " + side + " node " + label + " of size " + bytes);
        }
    }

    private void reportDifference(String label, int leftNode, int rightNode) throws IOException {
        long leftBytes = left.outline().bytes(leftNode);
        long rightBytes = right.outline().bytes(rightNode);
        int count = right.outline().descendants(rightNode) - left.outline().descendants(leftNode);
        if (Math.abs(rightBytes - leftBytes) > bytesMax || Math.abs(count) > countMax) {
            out.line("Node " + label + " found in both trees. Delta: " + (rightBytes - leftBytes) + " bytes, " + count
                    + " descendants");
        } else if (debug || interactive) {
            out.line("Filtered node " + label + " of left size " + leftBytes + ", right size " + rightBytes);
        }
    }
}
