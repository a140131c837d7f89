package io.paddock.cluster.memory;

import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.Requests;
import java.util.List;
import java.util.stream.IntStream;

/** The ways in which an application fills a server. Each gives an endless series of requests below {@link #PARENT}. */
enum Leak {
    /** Two of the sizes waste most of a G1 region. */
    LARGE_VALUES(Op.CREATE, 24),
    EMPTY_ZNODES(Op.CREATE, 2_000),
    DISTINCT_ACLS(Op.CREATE, 2_000),
    EPHEMERALS(Op.CREATE, 2_000),
    WATCHES(Op.EXISTS, 1_000),
    /** Empty znodes in multis of almost 1 MB, which take many times that when decoded. */
    LARGE_MULTIS(Op.MULTI, 4);

    static final String PARENT = "/leak";

    private static final int[] VALUE_BYTES = {10_000, 350_000, 530_000, 1_000_000};
    private static final int MULTI_CREATES = 15_000;
    private static final byte[] EMPTY = {};
    private static final int PERSISTENT = 0;
    private static final int EPHEMERAL = 1;

    private final int op;
    private final int pipelined;

    Leak(int op, int pipelined) {
        this.op = op;
        this.pipelined = pipelined;
    }

    int op() {
        return op;
    }

    /** How many requests the client sends before it reads their responses. */
    int pipelined() {
        return pipelined;
    }

    Requests.Body request(int n) {
        return switch (this) {
            case LARGE_VALUES -> Requests.create(path(n), value(n), PERSISTENT);
            case EMPTY_ZNODES -> Requests.create(path(n), EMPTY, PERSISTENT);
            case DISTINCT_ACLS ->
                Requests.create(
                        path(n),
                        EMPTY,
                        List.of(AclEntry.OPEN.get(0), new AclEntry(AclEntry.ALL, "digest", "user" + n + ":c2VjcmV0")),
                        PERSISTENT);
            case EPHEMERALS -> Requests.create(path(n), EMPTY, EPHEMERAL);
            case WATCHES -> Requests.read(path(n) + "/a-path-that-nobody-will-ever-create", true);
            case LARGE_MULTIS ->
                Requests.multi(IntStream.range(n * MULTI_CREATES, (n + 1) * MULTI_CREATES)
                        .mapToObj(i -> new Requests.Part(Op.CREATE, EMPTY_ZNODES.request(i)))
                        .toList());
        };
    }

    /** Replaces a leaked value with one of the same length. */
    Requests.Body overwrite(int n) {
        return Requests.setData(path(n), this == LARGE_VALUES ? value(n) : EMPTY, -1);
    }

    private static byte[] value(int n) {
        return new byte[VALUE_BYTES[n % VALUE_BYTES.length]];
    }

    private static String path(int n) {
        return PARENT + "/n" + n;
    }
}
