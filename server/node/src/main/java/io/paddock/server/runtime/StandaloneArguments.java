package io.paddock.server.runtime;

import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfigReader;
import java.util.List;
import java.util.Properties;

/**
 * Parses a configuration from the command line, in the form of ZooKeeper's standalone server: {@code port datadir [ticktime] [maxcnxns]}
 * (operations, section 1.3). Unlike with a configuration file, the number of connections per address is unlimited by default.
 */
final class StandaloneArguments {

    static final String USAGE = "Usage: ZooKeeperServerMain configfile | port datadir [ticktime] [maxcnxns]";

    private static final List<String> KEYS = List.of("clientPort", "dataDir", "tickTime", "maxClientCnxns");
    private static final List<String> DEFAULTS = List.of("3000", "0");

    private StandaloneArguments() {}

    /** Throws {@link IllegalArgumentException} if there are too many or too few arguments, or if a numeric argument is not a number. */
    static ConfigResult read(String[] args, Properties systemProperties) {
        if (args.length < 2 || args.length > KEYS.size()) {
            throw new IllegalArgumentException(args.length + " arguments were given, expected 1 to " + KEYS.size());
        }
        for (int i = 0; i < args.length; i++) {
            if (i != 1 && !isNumber(args[i])) {
                throw new IllegalArgumentException(KEYS.get(i) + " is " + args[i] + ", expected a number");
            }
        }
        String tickTime = args.length > 2 ? args[2] : DEFAULTS.get(0);
        String connections = args.length > 3 ? args[3] : DEFAULTS.get(1);
        return ServerConfigReader.withoutFile(
                "command line", KEYS, List.of(args[0], args[1], tickTime, connections), systemProperties);
    }

    static boolean isNumber(String text) {
        try {
            Integer.parseInt(text);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
