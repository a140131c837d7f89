package io.paddock.server.admin.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes the requests of all HTTP ports. It accepts two forms that hand-written probes send, and that RFC 9112 and ZooKeeper allow.
 *
 * <p><b>A bare line feed</b> may end the request line or a header. Netty refuses that by default, because a proxy that splits lines
 * differently could let a hidden request through. The known cases hide that request in the size line of a chunk, where Netty always
 * requires CRLF.
 *
 * <p><b>A whole URL</b> is reduced to its path and query before any other handler sees it, so routing and access checks cannot read it
 * differently. The URL's host becomes a further {@code Host} value, and a browser must pass the host check with both names.
 */
public final class RequestDecoding extends ChannelInboundHandlerAdapter {

    private static final Pattern WHOLE_URL = Pattern.compile("(?is)https?://([\\w.~%:\\[\\]-]+)(?:/|(?=\\?)|$)(.*)");

    private RequestDecoding() {}

    /** Adds the HTTP codec. */
    public static void appendTo(ChannelPipeline pipeline) {
        pipeline.addLast(
                new HttpServerCodec(new HttpDecoderConfig().setStrictLineParsing(false)), new RequestDecoding());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest request) {
            Matcher url = WHOLE_URL.matcher(request.uri());
            if (url.matches()) {
                request.setUri("/" + url.group(2));
                request.headers().add(HttpHeaderNames.HOST, url.group(1));
            }
        }
        context.fireChannelRead(message);
    }
}
