package io.paddock.simulation;

/** Paths of the request pipeline that only unusual timing reaches. A run counts them, and a test requires each. */
enum RarePath {
    READ_LOOKED_UP_BY_REPLICA,
    REQUEST_BEFORE_SESSION,
    READ_QUOTA_USED,
    CONNECTION_PAUSED,
    THROTTLE_WAIT,
    READER_BLOCKED,
    OUTPUT_MEMORY_FULL,
    SLOW_CLIENT_DISCONNECTED,
    LARGE_REQUEST_REFUSED,
    LARGE_RESPONSE,
    EVENT_AFTER_RECONNECT,
    TERM_ENDED_WITH_REQUESTS,
    TERM_HANDED_OVER
}
