package io.paddock.testsupport.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Hides the sender's address in the first message of an election connection. The receiver would connect back to that
 * address and bypass the relays, so a server that is cut off could still win elections. If the address is a wildcard,
 * the receiver uses the relay in its own configuration.
 */
final class ElectionGreeting {

    private static final long ONE_ADDRESS = -65_536;
    private static final long SEVERAL_ADDRESSES = -65_535;

    private ElectionGreeting() {}

    /** Reads the start of a connection and returns the bytes to forward. Only a greeting is changed. */
    static byte[] readWithoutAddress(InputStream sender) throws IOException {
        byte[] start = sender.readNBytes(Long.BYTES);
        long version = start.length == Long.BYTES ? new WireInput(start).int64() : 0;
        if (version != ONE_ADDRESS && version != SEVERAL_ADDRESSES) {
            return start;
        }
        DataInputStream in = new DataInputStream(sender);
        long sid = in.readLong();
        String address = new String(in.readNBytes(in.readInt()), UTF_8);
        String wildcard = "0.0.0.0:" + address.substring(address.lastIndexOf(':') + 1);
        return new WireOutput()
                .int64(version)
                .int64(sid)
                .buffer(wildcard.getBytes(UTF_8))
                .toByteArray();
    }
}
