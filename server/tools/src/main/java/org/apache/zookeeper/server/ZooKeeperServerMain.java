package org.apache.zookeeper.server;

import io.paddock.server.runtime.Main;

/**
 * The main class with which unit files and containers start a standalone server. The arguments are either a configuration file, or a port,
 * a data directory, and optionally {@code tickTime} and {@code maxClientCnxns}. If the file lists ensemble members, the server runs as a
 * member, because a member must never serve standalone.
 */
public final class ZooKeeperServerMain {

    private ZooKeeperServerMain() {}

    public static void main(String[] args) {
        Main.standalone(args);
    }
}
