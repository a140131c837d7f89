package io.paddock.server.clientport;

import io.paddock.server.flow.ClientMemory;
import java.util.function.IntSupplier;

/**
 * @param frameBytesMax the longest frame that is taken ({@code jute.maxbuffer})
 * @param sessionlessMs a connection that has sent nothing for so long is closed
 * @param connectionsPerAddressMax 0 = no limit
 * @param connectionsMax 0 = no limit
 * @param backlog of the listening socket; -1 = the platform's
 * @param ioThreads event loops
 * @param inputBytesMax for the incomplete requests of all connections
 * @param heldFrameBytesMax the longest frame that the server's memory can hold now; a longer request fails
 */
public record ClientPortOptions(
        int frameBytesMax,
        int sessionlessMs,
        int connectionsPerAddressMax,
        int connectionsMax,
        int backlog,
        int ioThreads,
        boolean keepAlive,
        ClientMemory memory,
        long inputBytesMax,
        IntSupplier heldFrameBytesMax,
        RequestRates rates) {}
