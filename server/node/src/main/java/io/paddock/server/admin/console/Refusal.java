package io.paddock.server.admin.console;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.common.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** Thrown when a web console request is refused or fails. The message is for the user. */
final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient HttpResponseStatus status;
    private final String code;

    Refusal(HttpResponseStatus status, String code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    /** Converts an error code from the server's reply. */
    static Refusal of(ErrorCode error) {
        String code = String.valueOf(error);
        if (error == null) {
            return new Refusal(HttpResponseStatus.INTERNAL_SERVER_ERROR, code, "The server rejected the request.");
        }
        return switch (error) {
            case NO_NODE -> new Refusal(HttpResponseStatus.NOT_FOUND, code, "The znode does not exist.");
            case NO_AUTH ->
                new Refusal(
                        HttpResponseStatus.FORBIDDEN,
                        code,
                        "The access policy, if there is one, or an ACL denies this operation.");
            case BAD_VERSION ->
                new Refusal(HttpResponseStatus.CONFLICT, code, "Version conflict: another client changed the znode.");
            case NODE_EXISTS -> new Refusal(HttpResponseStatus.CONFLICT, code, "The znode already exists.");
            case NOT_EMPTY -> new Refusal(HttpResponseStatus.CONFLICT, code, "The znode has children.");
            case NO_CHILDREN_FOR_EPHEMERALS ->
                new Refusal(HttpResponseStatus.CONFLICT, code, "An ephemeral znode cannot have children.");
            case INVALID_ACL -> new Refusal(HttpResponseStatus.BAD_REQUEST, code, "The ACL is invalid.");
            case BAD_ARGUMENTS ->
                new Refusal(HttpResponseStatus.BAD_REQUEST, code, "The path or another argument is invalid.");
            case QUOTA_EXCEEDED ->
                new Refusal(HttpResponseStatus.CONFLICT, code, "The request exceeds a quota or a space limit.");
            case THROTTLED_OP ->
                new Refusal(HttpResponseStatus.TOO_MANY_REQUESTS, code, "The server throttled the request. Try again.");
            case NOT_READ_ONLY ->
                new Refusal(HttpResponseStatus.SERVICE_UNAVAILABLE, code, "The server has no quorum and is read-only.");
            case AUTH_FAILED -> new Refusal(HttpResponseStatus.FORBIDDEN, code, "Authentication failed.");
            case SESSION_CLOSED_REQUIRE_SASL_AUTH ->
                new Refusal(
                        HttpResponseStatus.FORBIDDEN,
                        code,
                        "This server requires authentication (enforce.auth.schemes).");
            default -> new Refusal(HttpResponseStatus.INTERNAL_SERVER_ERROR, code, "The server rejected the request.");
        };
    }

    static Refusal sessionClosed(String reason) {
        return new Refusal(HttpResponseStatus.GONE, "ENDED", reason);
    }

    static Refusal bad(String message) {
        return new Refusal(HttpResponseStatus.BAD_REQUEST, "BAD_REQUEST", message);
    }

    static Refusal tooLarge(String message) {
        return new Refusal(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, "TOO_LARGE", message);
    }

    /** Returns the refusal that failed a future. Any other cause is a bug: it is rethrown, and the AdminServer logs it. */
    static Refusal causeOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof Refusal refusal) {
            return refusal;
        }
        throw new CompletionException(cause);
    }

    /** Returns this refusal with a sentence before its message. */
    Refusal after(String sentence) {
        return new Refusal(status, code, sentence + " " + getMessage());
    }

    boolean is(ErrorCode error) {
        return code.equals(error.toString());
    }

    /** Returns true if the request failed because the session has closed. */
    boolean isSessionClosed() {
        return status.equals(HttpResponseStatus.GONE);
    }

    HttpResponseStatus status() {
        return status;
    }

    Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("error", getMessage());
        fields.put("code", code);
        return fields;
    }
}
