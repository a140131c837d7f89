package io.paddock.server.command.session;

import io.paddock.client.recipes.support.Sequence;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a znode of a lock or an election asks for, as its name shows. */
enum ContenderKind {
    /** The mutex of Paddock, Curator and go-zookeeper, and the leader selectors. */
    LOCK("lock", "mutex", marked("lock-")),
    LATCH("election", "latch", marked("latch-")),
    READ("read", "read-write", marked("__READ__")),
    WRITE("write", "read-write", marked("__WRIT__")),

    /** kazoo's Lock, WriteLock and Election. */
    KAZOO_LOCK("lock", "kazoo", "[0-9a-f]{32}__lock__[0-9]{10}"),
    KAZOO_READ("read", "kazoo", "[0-9a-f]{32}__rlock__[0-9]{10}"),
    LEASE("lease", "semaphore", marked("lease-")),
    KAZOO_LEASE("lease", "kazoo semaphore", "[0-9a-f]{32}"),

    /** Any other sequential name. Paddock's locks wait for such a znode, unless it is persistent. */
    UNKNOWN("unknown", "unknown", ".*[0-9]{10}");

    final String label;

    /** Contenders of one recipe are certain to wait for each other. */
    final String recipe;

    private final Pattern name;

    ContenderKind(String label, String recipe, String name) {
        this.label = label;
        this.recipe = recipe;
        this.name = Pattern.compile(name);
    }

    /** Paddock and Curator mark a name with a UUID, and go-zookeeper with 32 hexadecimal digits. */
    private static String marked(String label) {
        return "(_c_[0-9a-f-]{32,36}-)?" + label + "[0-9]{" + Sequence.DIGITS + "}";
    }

    /** Returns null for a name that no lock uses. */
    static ContenderKind of(String name) {
        return Stream.of(values())
                .filter(kind -> kind.name.matcher(name).matches())
                .findFirst()
                .orElse(null);
    }

    boolean isLease() {
        return this == LEASE || this == KAZOO_LEASE;
    }

    /** Paddock's three recipes ignore each other on one path. Any other mix is taken as one queue. */
    boolean waitsFor(ContenderKind earlier) {
        boolean isSeparate = isPaddock() && earlier.isPaddock() && !recipe.equals(earlier.recipe);
        return !isSeparate && !(isShared() && earlier.isShared());
    }

    private boolean isPaddock() {
        return this == LOCK || this == LATCH || this == READ || this == WRITE;
    }

    private boolean isShared() {
        return this == READ || this == KAZOO_READ;
    }
}
