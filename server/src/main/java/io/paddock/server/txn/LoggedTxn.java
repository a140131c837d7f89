package io.paddock.server.txn;

import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/**
 * A transaction as log records, proposals and DIFF packets carry it: header, body, and perhaps the digest of the tree
 * after it (storage, section 4.2).
 *
 * @param digest null if there is none
 */
public record LoggedTxn(TxnHeader header, Txn txn, TxnDigest digest) {

    /** Behind the data of a plain create: the open list, the flag, the version of the parent. */
    private static final int OPEN_CREATE_BYTES = 27 + 1 + 4;

    private static final int OTHER_BYTES = 128;

    public long zxid() {
        return header.zxid();
    }

    /** Throws {@link io.paddock.common.wire.MalformedRecord} if the payload is no transaction. */
    public static LoggedTxn decode(byte[] payload) {
        return decode(payload, 0, payload.length);
    }

    /** The same for a range, of which nothing is kept. */
    public static LoggedTxn decode(byte[] bytes, int from, int to) {
        WireInput in = new WireInput(bytes, from, to);
        TxnHeader header = TxnHeader.read(in);
        Txn txn = TxnReader.read(header.type(), in);
        TxnDigest digest = in.remaining() == TxnDigest.BYTES ? TxnDigest.read(in) : null;
        return new LoggedTxn(header, txn, digest);
    }

    public byte[] encode() {
        WireOutput out = new WireOutput(expectedBytes());
        write(out);
        return out.size() == out.array().length ? out.array() : out.toByteArray();
    }

    public void write(WireOutput out) {
        header.write(out);
        txn.write(out);
        if (digest != null) {
            digest.write(out);
        }
    }

    /** Exact for what usually carries data, which is then copied once. */
    public int expectedBytes() {
        int frame = TxnHeader.BYTES + (digest == null ? 0 : TxnDigest.BYTES);
        if (txn instanceof Txn.SetData set) {
            return frame + bytesOf(set.path(), set.data()) + Integer.BYTES;
        } else if (txn instanceof Txn.Create create) {
            return frame + bytesOf(create.path(), create.data()) + OPEN_CREATE_BYTES;
        }
        return frame + OTHER_BYTES;
    }

    private static int bytesOf(Path path, byte[] data) {
        return 2 * Integer.BYTES + path.length() + (data == null ? 0 : data.length);
    }
}
