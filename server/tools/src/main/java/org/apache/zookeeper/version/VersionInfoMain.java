package org.apache.zookeeper.version;

import io.paddock.server.admin.Version;

/** Prints the version, under the class name that scripts for ZooKeeper use. */
public final class VersionInfoMain {

    private VersionInfoMain() {}

    public static void main(String[] args) {
        Version.printZooKeeperVersion();
    }
}
