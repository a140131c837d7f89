package io.paddock.server.admin;

/** The server refuses a report that could exhaust its heap. The message is for the user who requested it. */
public final class ReportTooLong extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ReportTooLong(String why) {
        super(why);
    }
}
