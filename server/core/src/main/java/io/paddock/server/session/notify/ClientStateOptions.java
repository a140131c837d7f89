package io.paddock.server.session.notify;

import io.paddock.server.flow.ClientMemory;

/**
 * The limits on connections and watches.
 *
 * @param watchesPerSession the paths that one session may watch; {@link ClientMemory#NO_LIMIT} for any number
 */
public record ClientStateOptions(ClientMemory memory, long watchesPerSession) {}
