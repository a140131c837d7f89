package io.paddock.server.clientport;

import io.paddock.server.session.connection.ClientLink;
import java.net.InetSocketAddress;

/** A client connection that has a network address. */
interface AddressedClientLink extends ClientLink {

    InetSocketAddress peer();

    @Override
    default boolean isLoopback() {
        return peer().getAddress().isLoopbackAddress();
    }

    /** Returns the IP address as text, without the interface name of a link-local address. */
    static String ipOf(InetSocketAddress peer) {
        String text = peer.getAddress().getHostAddress();
        int zone = text.indexOf('%');
        return zone < 0 ? text : text.substring(0, zone);
    }
}
