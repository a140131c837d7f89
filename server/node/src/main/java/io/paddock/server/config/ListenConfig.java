package io.paddock.server.config;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/**
 * Where clients connect.
 *
 * @param clientAddress of the plain port, null if there is none; port 0 means any free one
 * @param secureAddress of the port that speaks TLS, as above
 * @param backlog connections that may wait to be accepted; -1 leaves it to the platform
 * @param ioThreads event loops for clients; 0 leaves it to the runtime
 */
public record ListenConfig(
        InetSocketAddress clientAddress,
        InetSocketAddress secureAddress,
        int backlog,
        int ioThreads,
        boolean tcpKeepAlive) {

    /** @param own what the member list says about the ports of this server */
    static ListenConfig read(Settings settings, OwnPorts own) {
        InetSocketAddress plain = own.plain() == null ? clientAddress(settings) : own.plain();
        InetSocketAddress secure = own.secure() == null ? secureAddress(settings) : own.secure();
        if (plain == null && secure == null && !settings.isSet(Keys.CLIENT_PORT)) {
            settings.warn(
                    Setting.missing(Keys.CLIENT_PORT.name(), settings.file()),
                    "clientPort is not set",
                    "a port such as 2181; without a port no client can connect");
        }
        int ioThreads = settings.int32(Keys.IO_THREADS);
        if (ioThreads < 0
                || (settings.isSet(Keys.IO_THREADS)
                        && settings.text(Keys.IO_THREADS).equals("0"))) {
            settings.warn(Keys.IO_THREADS, "numSelectorThreads must be at least 1; using the default", null);
            ioThreads = 0;
        }
        return new ListenConfig(
                plain, secure, settings.int32(Keys.LISTEN_BACKLOG), ioThreads, settings.flag(Keys.TCP_KEEP_ALIVE));
    }

    /** What {@code clientPort} and {@code clientPortAddress} say; null if they say none, or none that can be. */
    static InetSocketAddress clientAddress(Settings settings) {
        return address(settings, Keys.CLIENT_PORT, Keys.CLIENT_PORT_ADDRESS);
    }

    /** The same for the port that speaks TLS. */
    static InetSocketAddress secureAddress(Settings settings) {
        return address(settings, Keys.SECURE_CLIENT_PORT, Keys.SECURE_CLIENT_PORT_ADDRESS);
    }

    private static InetSocketAddress address(Settings settings, Key portKey, Key hostKey) {
        Setting host = settings.find(hostKey);
        if (!settings.isSet(portKey)) {
            if (host != null) {
                String text = hostKey.name() + " is set but " + portKey.name() + " is not set";
                settings.refuse(host, text, "both or none");
            }
            return null;
        }
        int port = settings.int32(portKey, 0);
        if (port < 0 || port > Settings.PORT_MAX) {
            settings.refuse(settings.find(portKey), "port out of range:" + port, "0 to " + Settings.PORT_MAX);
            return null;
        }
        if (host == null) {
            return new InetSocketAddress(port);
        }
        try {
            return new InetSocketAddress(InetAddress.getByName(host.value()), port);
        } catch (UnknownHostException unresolvable) {
            settings.refuse(
                    host, host.value() + ": Name or service not known", "a host name or address of this machine");
            return null;
        }
    }
}
