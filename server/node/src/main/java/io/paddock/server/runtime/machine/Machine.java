package io.paddock.server.runtime.machine;

import io.netty.channel.Channel;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FileDisk;
import java.util.function.Consumer;

/**
 * What a server takes from the machine that it runs on.
 *
 * @param disk where logs and snapshots are
 * @param clock by which clients and znodes grow old
 * @param clientWires is given each connection of a client, on its loop, before anything is read of it
 * @param memberWires the same for connections to and from other members
 */
public record Machine(Disk disk, ServerClock clock, Consumer<Channel> clientWires, Consumer<Channel> memberWires) {

    /** This one, with another disk. */
    public static Machine with(Disk disk) {
        return new Machine(disk, ServerClock.REAL, wire -> {}, wire -> {});
    }

    /** This one. */
    public static Machine real() {
        return with(new FileDisk());
    }
}
