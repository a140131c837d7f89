package io.paddock.server.admin;

/** Thrown when the server refuses a report that could exhaust its heap. The message is for the user who requested the report. */
public final class ReportTooLong extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ReportTooLong(String why) {
        super(why);
    }
}
