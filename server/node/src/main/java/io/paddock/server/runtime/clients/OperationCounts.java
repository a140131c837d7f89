package io.paddock.server.runtime.clients;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;

/**
 * Counts requests under the {@code op_count} names of ZooKeeper 3.10. Protocol extensions of Paddock and ClickHouse Keeper count as the
 * corresponding ZooKeeper operation.
 */
final class OperationCounts {

    private OperationCounts() {}

    static void count(Counters counters, OpCode type) {
        counters.increment(Metric.OP_COUNT_TOTAL);
        Metric metric = metricOf(type);
        if (metric != null) {
            counters.increment(metric);
        }
    }

    static void countError(Counters counters, int err) {
        ErrorCode known = ErrorCode.of(err); // A ZooKeeper leader may send a code that Paddock does not know.
        counters.increment(known == null ? Metric.OP_COUNT_REFUSED_OTHER : metricOf(known));
    }

    private static Metric metricOf(ErrorCode error) {
        return switch (error) {
            case NO_NODE, NODE_EXISTS, BAD_VERSION, NOT_EMPTY, NO_CHILDREN_FOR_EPHEMERALS, NO_WATCHER ->
                Metric.OP_COUNT_FAILED;
            case NO_AUTH, AUTH_FAILED, SESSION_CLOSED_REQUIRE_SASL_AUTH -> Metric.OP_COUNT_UNAUTHORIZED;
            case UNIMPLEMENTED -> Metric.OP_COUNT_UNIMPLEMENTED;
            default -> Metric.OP_COUNT_REFUSED_OTHER;
        };
    }

    /** Returns null for an operation that counts only in the total. */
    private static Metric metricOf(OpCode type) {
        return switch (type) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, CREATE_IF_NOT_EXISTS -> Metric.OP_COUNT_CREATE;
            case DELETE, REMOVE_RECURSIVE, TRY_REMOVE -> Metric.OP_COUNT_DELETE;
            case EXISTS -> Metric.OP_COUNT_EXISTS;
            case GET_DATA -> Metric.OP_COUNT_GET_DATA;
            case SET_DATA -> Metric.OP_COUNT_SET_DATA;
            case GET_ACL -> Metric.OP_COUNT_GET_ACL;
            case SET_ACL -> Metric.OP_COUNT_SET_ACL;
            case GET_CHILDREN, GET_CHILDREN2, GET_CHILDREN_PAGE, FILTERED_LIST, LIST_WITH_DATA, LIST_RECURSIVE ->
                Metric.OP_COUNT_GET_CHILDREN;
            case GET_ALL_CHILDREN_NUMBER -> Metric.OP_COUNT_GET_ALL_CHILDREN_NUMBER;
            case ADD_WATCH -> Metric.OP_COUNT_ADD_WATCH;
            case MULTI -> Metric.OP_COUNT_MULTI;
            case MULTI_READ -> Metric.OP_COUNT_MULTI_READ;
            case GET_EPHEMERALS -> Metric.OP_COUNT_GET_EPHEMERALS;
            case WHO_AM_I -> Metric.OP_COUNT_WHO_AM_I;
            case CHECK, CHECK_NOT_EXISTS, CHECK_STAT -> Metric.OP_COUNT_CHECK;
            case CHECK_WATCHES -> Metric.OP_COUNT_CHECK_WATCHES;
            case PING -> Metric.OP_COUNT_PING;
            case RECONFIG -> Metric.OP_COUNT_RECONFIG;
            case REMOVE_WATCHES -> Metric.OP_COUNT_REMOVE_WATCHES;
            case SET_WATCHES, SET_WATCHES2 -> Metric.OP_COUNT_SET_WATCHES;
            case SYNC -> Metric.OP_COUNT_SYNC;
            case CREATE_SESSION -> Metric.OP_COUNT_CREATE_SESSION;
            case CLOSE_SESSION -> Metric.OP_COUNT_CLOSE_SESSION;
            default -> null;
        };
    }
}
