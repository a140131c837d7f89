package io.paddock.server.admin.status;

import io.paddock.server.admin.SpaceReport.Shortage;
import io.paddock.server.space.SizeText;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * A server's use of memory and disks.
 *
 * @param restriction the server's sentence that says which writes fail for lack of space; null if no writes fail
 * @param shortage the cause of the restriction; null without one
 */
public record Space(List<Resource> resources, String restriction, Shortage shortage) {

    public static final Space NONE = new Space(List.of(), null, null);

    public enum Kind {
        TREE,
        HEAP,
        DISK,
        OTHER
    }

    /**
     * One resource in the response to the four-letter command {@code used}. The size is a text such as {@code 1.5 MB}. The percentage and
     * the limit are null if there is no limit. Any number is null if the server does not report it.
     */
    public record Resource(
            Kind kind, String line, String size, Long percent, Long bytes, Long limitBytes, boolean isLow) {
        public boolean isHeap() {
            return kind == Kind.HEAP;
        }

        public boolean isDisk() {
            return kind == Kind.DISK;
        }
    }

    /** Returns the usage of a ZooKeeper server, which reports only the size of the paths and the data. A negative size means unknown. */
    public static Space ofTree(long bytes) {
        Resource tree = new Resource(Kind.TREE, "", SizeText.of(bytes), null, bytes, null, false);
        return bytes < 0 ? NONE : new Space(List.of(tree), null, null);
    }

    public Resource tree() {
        return fullest(Kind.TREE);
    }

    public Resource disk() {
        return fullest(Kind.DISK);
    }

    private Resource fullest(Kind kind) {
        return resources.stream()
                .filter(each -> each.kind() == kind)
                .max(Comparator.comparing(each -> Objects.requireNonNullElse(each.percent(), 0L)))
                .orElse(new Resource(kind, "", null, null, null, null, false));
    }
}
