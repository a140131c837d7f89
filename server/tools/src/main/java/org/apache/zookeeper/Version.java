package org.apache.zookeeper;

/** ZooKeeper's older main class for printing the version, in full, short or revision form. */
public final class Version {

    private static final String USAGE = """
            Usage:\tjava -cp ... org.apache.zookeeper.Version [--full | --short | --revision],
            \tPrints --full version info if no arg specified.""";

    private Version() {}

    public static void main(String[] args) {
        String full = io.paddock.server.admin.Version.full();
        String length = args.length == 0 ? "--full" : args.length == 1 ? args[0] : "";
        switch (length) {
            case "--full" -> System.out.println(full);
            case "--short" -> System.out.println(io.paddock.server.admin.Version.release());
            case "--revision" -> System.out.println(full.substring(0, full.indexOf(',')));
            default -> {
                System.out.println(USAGE);
                System.exit(1);
            }
        }
    }
}
