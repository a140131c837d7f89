package io.paddock.server.zab.wire;

import io.paddock.common.Acl;
import io.paddock.common.Zxid;
import io.paddock.common.wire.WireInput;
import io.paddock.server.space.HeapRegions;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;

/**
 * A transaction on its way to agreement. Immutable.
 *
 * @param txn has no body if it has been carried out and is only kept to be sent again
 * @param encoded the transaction, encoded once for the log and for all peers; must not be changed. Null if only the log needs the bytes
 */
public record Proposal(LoggedTxn txn, byte[] encoded) {

    /** The objects that a leader keeps for one changed znode of a multi or a closeSession, until it is applied. */
    private static final int CHANGE_BYTES = 512;

    public static Proposal of(LoggedTxn txn) {
        return new Proposal(txn, txn.encode());
    }

    /**
     * For a standalone server. Its log thread encodes into a reused buffer, which saves one array per value. That needs a transaction whose length is
     * known exactly, because the limits on outstanding bytes count it.
     */
    public static Proposal forLogOnly(LoggedTxn txn) {
        boolean lengthIsKnown = txn.txn() instanceof Txn.SetData
                || (txn.txn() instanceof Txn.Create create && Acl.OPEN.equals(create.acl()));
        return lengthIsKnown ? new Proposal(txn, null) : of(txn);
    }

    /** What a leader sent. Throws {@link io.paddock.common.wire.MalformedRecord} or {@link ProtocolViolation}. */
    public static Proposal received(QuorumPacket packet) {
        if (packet.data() == null) {
            throw new ProtocolViolation(packet + " has no transaction");
        }
        LoggedTxn txn = LoggedTxn.decode(packet.data());
        if (txn.zxid() != packet.zxid()) {
            throw new ProtocolViolation(packet + " has the transaction " + Zxid.toHex(txn.zxid()));
        }
        return new Proposal(txn, packet.data());
    }

    /** The same from the leader of that epoch. With a later transaction in its log, this server could not append to it as the next leader. */
    public static Proposal received(QuorumPacket packet, long epoch) {
        if (Zxid.epoch(packet.zxid()) > epoch) {
            throw ProtocolViolation.unexpected(packet, "in epoch " + epoch);
        }
        return received(packet);
    }

    /** Without what only they need who carry it out: its header and what is sent of it. */
    public Proposal toBeSent() {
        return new Proposal(new LoggedTxn(txn.header(), null, null), payload());
    }

    /** As {@link #toBeSent()}, of a payload that is known to be a transaction. */
    public static Proposal toBeSent(byte[] payload) {
        return new Proposal(new LoggedTxn(TxnHeader.read(new WireInput(payload)), null, null), payload);
    }

    /** Returns the encoded transaction, which must not be changed. Each call encodes a proposal that is {@link #forLogOnly} again. */
    public byte[] payload() {
        return encoded == null ? txn.encode() : encoded;
    }

    /** The length of the payload. */
    public int bytes() {
        return encoded == null ? txn.expectedBytes() : encoded.length;
    }

    /** The payload plus the objects of its parts. A multi of small creates takes ten times its payload while it is outstanding. */
    public long weight() {
        Txn body = txn.txn();
        int changes = body instanceof Txn.Multi multi
                ? multi.parts().size()
                : body instanceof Txn.CloseSession close && close.paths() != null
                        ? close.paths().size()
                        : 0;
        return HeapRegions.bytesOfArray(bytes()) + (long) changes * CHANGE_BYTES;
    }

    public long zxid() {
        return txn.zxid();
    }
}
