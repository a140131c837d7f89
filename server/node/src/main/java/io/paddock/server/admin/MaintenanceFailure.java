package io.paddock.server.admin;

/** A {@link Maintenance} operation was refused or did not finish. The message gives the reason, for the operator. */
public final class MaintenanceFailure extends Exception {

    private static final long serialVersionUID = 1;

    public MaintenanceFailure(String message) {
        super(message);
    }
}
