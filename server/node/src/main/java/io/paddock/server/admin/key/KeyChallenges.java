package io.paddock.server.admin.key;

import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.paddock.common.protocol.AdminRequest;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Issues the challenges for requests that are signed with the {@link AdminKey}, and accepts each challenge once. Owned by the AdminServer's
 * event loop.
 *
 * <p>Only a listening AdminServer issues these challenges. So a program that held the port before the server has none to get signed.
 */
public final class KeyChallenges {

    /** Above this number, the oldest unused challenge is dropped. */
    private static final int UNUSED_MAX = 4_096;

    private static final String PREFIX = AdminKey.SCHEME + " ";

    private final AdminKey key;
    private final Set<String> unused = new LinkedHashSet<>();

    public KeyChallenges(AdminKey key) {
        this.key = key;
    }

    /** Returns the response fields of the {@code challenge} command. */
    public Map<String, String> issue() {
        if (unused.size() == UNUSED_MAX) {
            unused.remove(unused.iterator().next());
        }
        String challenge = AdminKey.newChallenge();
        unused.add(challenge);
        return Map.of("instance", key.instance(), "challenge", challenge);
    }

    public static boolean isSigned(FullHttpRequest request) {
        return request.headers().get(HttpHeaderNames.AUTHORIZATION, "").startsWith(PREFIX);
    }

    /** Checks a request that {@link #isSigned}. The signature does not cover a body, so the request must have none. */
    public boolean verifies(FullHttpRequest request, InetSocketAddress server) {
        String[] parts = request.headers()
                .get(HttpHeaderNames.AUTHORIZATION)
                .substring(PREFIX.length())
                .split(":", -1);
        AdminRequest signed = new AdminRequest(request.method().equals(HttpMethod.POST), request.uri());
        return parts.length == 2
                && unused.remove(parts[0])
                && !request.content().isReadable()
                && key.verifies(parts[1], parts[0], server, signed);
    }
}
