package io.paddock.server.admin;

/** The server does not risk its heap for a list. The message is for who asked. */
public final class ReportTooLong extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ReportTooLong(String why) {
        super(why);
    }
}
