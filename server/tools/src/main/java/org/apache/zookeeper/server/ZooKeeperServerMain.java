package org.apache.zookeeper.server;

import io.paddock.server.runtime.Main;

/**
 * The name that unit files and containers start a standalone server by: with a configuration file, or with a port, a folder
 * and at will the tick and the most connections of one address. Members that the file lists are heeded: what is one of an
 * ensemble never serves alone.
 */
public final class ZooKeeperServerMain {

    private ZooKeeperServerMain() {}

    public static void main(String[] args) {
        Main.standalone(args);
    }
}
