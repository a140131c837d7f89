package io.paddock.server.session.connection;

import io.paddock.common.CreateMode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.SetData;
import io.paddock.server.read.DeferredReadLookup;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks an upper bound on the size of the data that a connection's in-flight writes may store in a znode. The server uses the bound to
 * estimate the response size of a later read on the same connection.
 *
 * <p>Large values are tracked by path. Sequential creates have no final path yet, so their large values are tracked as one group. For
 * smaller values only the maximum size is tracked, so the frequent writes of about 1 KB need no map lookup.
 *
 * <p>Owned by the connection's event loop.
 */
final class DataInFlight {

    /** Shorter data is not counted at all. */
    static final int COUNTED_BYTES_MIN = DeferredReadLookup.SLACK_BYTES;

    static final int BY_PATH_BYTES_MIN = 4 << 10;

    /** The number of trailing digits in a sequential name. The suffix has 10 characters, but the first may be a sign. */
    private static final int SEQUENCE_DIGITS = 9;

    /** The maximum size in a group of values. The maximum does not fall until the group is empty. */
    private static final class MaxSize {
        int count;
        int bytes;

        void change(int delta, int valueBytes) {
            count += delta;
            bytes = count == 0 ? 0 : Math.max(bytes, valueBytes);
        }
    }

    private final MaxSize smallValues = new MaxSize();
    private final MaxSize sequentialCreates = new MaxSize();
    private final Map<Path, MaxSize> byPath = new HashMap<>();

    /** Returns true if a request of this length can contain enough data to be counted. */
    static boolean mayCount(int frameBytes) {
        return frameBytes > COUNTED_BYTES_MIN;
    }

    void add(ClientRequest write) {
        change(write, 1);
    }

    /** Removes a write that was passed to {@link #add}. */
    void remove(ClientRequest write) {
        change(write, -1);
    }

    /** Returns an upper bound on the data that the writes may store at this path, ignoring data below {@link #COUNTED_BYTES_MIN}. */
    int bytesAt(Path path) {
        MaxSize atPath = byPath.isEmpty() ? null : byPath.get(path);
        int anyPathBytes = sequentialCreates.count > 0 && endsWithSequence(path)
                ? Math.max(sequentialCreates.bytes, smallValues.bytes)
                : smallValues.bytes;
        return Math.max(anyPathBytes, atPath == null ? 0 : atPath.bytes);
    }

    private static boolean endsWithSequence(Path path) {
        int digits = 0;
        for (int at = path.length() - 1;
                at >= 0 && digits < SEQUENCE_DIGITS && Character.isDigit(path.utf8()[at]);
                at--) {
            digits++;
        }
        return digits == SEQUENCE_DIGITS;
    }

    private void change(ClientRequest write, int delta) {
        if (write instanceof SetData set) {
            change(set.path(), set.data(), delta);
        } else if (write instanceof Create create) {
            CreateMode mode = CreateMode.of(create.flags());
            change(mode != null && mode.isSequential() ? null : create.path(), create.data(), delta);
        } else if (write instanceof Multi multi) {
            multi.ops().forEach(op -> change(op, delta));
        }
    }

    /** @param path null if it is not known */
    private void change(Path path, byte[] data, int delta) {
        int bytes = data == null ? 0 : data.length;
        if (bytes >= BY_PATH_BYTES_MIN && path == null) {
            sequentialCreates.change(delta, bytes);
        } else if (bytes >= BY_PATH_BYTES_MIN) {
            MaxSize atPath = byPath.computeIfAbsent(path, first -> new MaxSize());
            atPath.change(delta, bytes);
            if (atPath.count == 0) {
                byPath.remove(path);
            }
        } else if (bytes >= COUNTED_BYTES_MIN) {
            smallValues.change(delta, bytes);
        }
    }
}
