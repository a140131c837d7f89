package io.paddock.common.protocol;

import io.paddock.common.Path;
import java.util.Arrays;

/**
 * The ClickHouse Keeper features that a server can announce in {@link #FLAGS_PATH}. The ordinal is the number of the bit, counted from the
 * highest bit of the first byte.
 */
public enum KeeperFeature {
    FILTERED_LIST(false),
    MULTI_READ(false),
    CHECK_NOT_EXISTS(true),
    CREATE_IF_NOT_EXISTS(true),
    REMOVE_RECURSIVE(true),
    MULTI_WATCHES(false),
    CHECK_STAT(true),
    PERSISTENT_WATCHES(false),
    CREATE_WITH_STATS(false),
    TRY_REMOVE(true),
    LIST_WITH_DATA(false),
    LIST_RECURSIVE(false);

    /**
     * A getData of this path, or of {@link #API_VERSION_PATH}, switches the connection to ClickHouse Keeper's variant of {@link MultiRead},
     * if Keeper's extensions are enabled. Paddock's own client also reads this path.
     */
    public static final Path FLAGS_PATH = Path.of("/keeper/feature_flags");

    /** The path from which older ClickHouse clients read the API version, as a decimal number. */
    public static final Path API_VERSION_PATH = Path.of("/keeper/api_version");

    private final boolean needsLeader;

    KeeperFeature(boolean needsLeader) {
        this.needsLeader = needsLeader;
    }

    public static boolean isDiscoveryPath(Path path) {
        return FLAGS_PATH.equals(path) || API_VERSION_PATH.equals(path);
    }

    /** Like {@link #isDiscoveryPath}, but also accepts a chroot prefix, which some releases of ClickHouse add to every path. */
    public static boolean endsWithDiscoveryPath(Path path) {
        return path != null
                && (endsWith(path.utf8(), FLAGS_PATH.utf8()) || endsWith(path.utf8(), API_VERSION_PATH.utf8()));
    }

    private static boolean endsWith(byte[] path, byte[] suffix) {
        int start = path.length - suffix.length;
        return start >= 0 && Arrays.equals(path, start, path.length, suffix, 0, suffix.length);
    }

    /** Encodes the feature flags. If {@code withLeader} is false, omits the features that need the leader's support. */
    public static byte[] flags(boolean withLeader) {
        byte[] flags = new byte[2];
        for (KeeperFeature feature : values()) {
            if (withLeader || !feature.needsLeader) {
                flags[feature.index()] = (byte) (flags[feature.index()] | feature.mask());
            }
        }
        return flags;
    }

    /** True if this feature's bit is set. The flags may be null or too short. */
    public boolean isIn(byte[] flags) {
        return flags != null && index() < flags.length && (flags[index()] & mask()) != 0;
    }

    @SuppressWarnings("EnumOrdinal") // The protocol defines the order.
    private int index() {
        return ordinal() / Byte.SIZE;
    }

    @SuppressWarnings("EnumOrdinal")
    private int mask() {
        return 0x80 >> (ordinal() % Byte.SIZE);
    }
}
