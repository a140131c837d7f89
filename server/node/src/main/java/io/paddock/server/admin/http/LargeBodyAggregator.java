package io.paddock.server.admin.http;

import io.netty.handler.codec.http.HttpRequest;
import java.util.List;

/** Aggregates the requests whose body contains znode data. Other requests pass through. */
final class LargeBodyAggregator extends RequestAggregator {

    private final List<WebPages> pages;

    LargeBodyAggregator(List<WebPages> pages, int bytesMax) {
        super(bytesMax, "Znode data is limited to " + bytesMax + " bytes (jute.maxbuffer).");
        this.pages = pages;
    }

    @Override
    public boolean acceptInboundMessage(Object message) throws Exception {
        return super.acceptInboundMessage(message)
                && (!(message instanceof HttpRequest request)
                        || pages.stream().anyMatch(page -> page.takesLargeBody(request)));
    }
}
