package io.paddock.server.admin;

/**
 * Thrown when the server refuses to build a report, such as the list of all watches, because the report could exhaust the heap. The message
 * is for the user who requested the report.
 */
public final class ReportTooLong extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ReportTooLong(String reason) {
        super(reason);
    }
}
