package io.paddock.server.runtime.machine;

import io.netty.channel.Channel;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FileDisk;
import java.util.function.Consumer;

/**
 * The disk, the clock and the network hooks that a server uses.
 *
 * @param disk stores the transaction logs and snapshots
 * @param clock the clock for sessions and znodes
 * @param clientWires called with each client connection, on its event loop, before the first read
 * @param memberWires called in the same way with each connection to or from another server
 */
public record Machine(Disk disk, ServerClock clock, Consumer<Channel> clientWires, Consumer<Channel> memberWires) {

    /** Returns the real clock and network, with the given disk. */
    public static Machine with(Disk disk) {
        return new Machine(disk, ServerClock.REAL, channel -> {}, channel -> {});
    }

    /** Returns the real disk, clock and network. */
    public static Machine real() {
        return with(new FileDisk());
    }
}
