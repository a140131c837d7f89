package io.paddock.server.session.notify;

import io.paddock.server.flow.ClientMemory;

/**
 * The limits on connections and watches.
 *
 * @param watchesPerSession the maximum number of paths that one session may watch, or {@link ClientMemory#NO_LIMIT}
 */
public record ClientStateOptions(ClientMemory memory, long watchesPerSession) {}
