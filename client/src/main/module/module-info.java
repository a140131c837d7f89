/** The client library. It exports its internal packages too, as the automatic module of earlier releases did. */
open module io.paddock.client {
    requires transitive io.paddock.common;
    requires transitive io.netty.transport;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.handler;
    requires static io.netty.transport.classes.epoll;
    requires org.slf4j;

    exports io.paddock.client;
    exports io.paddock.client.compound;
    exports io.paddock.client.recipes;
    exports io.paddock.client.recipes.claims;
    exports io.paddock.client.recipes.support;
    exports io.paddock.client.session;
    exports io.paddock.client.session.callback;
    exports io.paddock.client.session.codec;
    exports io.paddock.client.support;
    exports io.paddock.client.transport;
    exports io.paddock.client.watch;
}
