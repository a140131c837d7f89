package io.paddock.tests.server.auth;

import org.apache.zookeeper.server.auth.SASLAuthenticationProvider;

/** The scheme of {@link ScriptedProvider}, written for ZooKeeper's interface. It inherits matching by equality. */
public final class ZooKeeperProvider extends SASLAuthenticationProvider {

    @Override
    public String getScheme() {
        return "scripted";
    }
}
