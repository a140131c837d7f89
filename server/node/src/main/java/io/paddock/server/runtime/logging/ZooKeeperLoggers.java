package io.paddock.server.runtime.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.ILoggerFactory;

/**
 * Applies the settings in {@code logback.xml} for ZooKeeper's packages to the Paddock packages that do the same job: level, appenders
 * and additivity. A setting for a Paddock package, or for one of its parents, takes precedence.
 *
 * <p>Only the server process installs this. An application that embeds a server configures logging itself.
 */
public final class ZooKeeperLoggers {

    private static final String ZOOKEEPER = "org.apache.zookeeper";
    private static final String SERVER = "io.paddock.server";

    /** The audit log keeps ZooKeeper's logger name, so it needs no alias. */
    private static final String AUDIT = ZOOKEEPER + ".audit";

    private record Alias(String zookeeper, String paddock) {}

    /** Parents come first, so that the more specific logger wins. */
    private static final List<Alias> ALIASES = List.of(
            new Alias("org", "io.paddock"),
            new Alias("org.apache", "io.paddock"),
            new Alias(ZOOKEEPER, "io.paddock"),
            new Alias(ZOOKEEPER + ".server", SERVER),
            new Alias(ZOOKEEPER + ".server.admin", SERVER + ".admin"),
            new Alias(ZOOKEEPER + ".server.auth", SERVER + ".auth"),
            new Alias(ZOOKEEPER + ".server.persistence", SERVER + ".storage"),
            new Alias(ZOOKEEPER + ".server.persistence", SERVER + ".runtime.history"),
            new Alias(ZOOKEEPER + ".server.quorum", SERVER + ".peerport"),
            new Alias(ZOOKEEPER + ".server.quorum", SERVER + ".runtime.member"));

    private ZooKeeperLoggers() {}

    /** Applies the aliases now and after each reload of the configuration. {@code loggers} must be Logback's logger factory. */
    public static void install(ILoggerFactory loggers) {
        LoggerContext context = (LoggerContext) loggers;
        Reloads.applyAlways(context, () -> apply(context));
    }

    private static void apply(LoggerContext context) {
        List<String> configured = new ArrayList<>();
        for (Logger logger : context.getLoggerList()) {
            if (logger.getLevel() != null || logger.iteratorForAppenders().hasNext()) {
                configured.add(logger.getName());
            }
        }
        List<String> ignored = new ArrayList<>(configured);
        for (Alias alias : ALIASES) {
            ignored.remove(alias.zookeeper);
            if (configured.contains(alias.zookeeper)
                    && configured.stream().noneMatch(name -> isWithin(alias.paddock, name))) {
                copy(context.getLogger(alias.zookeeper), context.getLogger(alias.paddock));
            }
        }
        ignored.removeIf(name -> !isWithin(name, ZOOKEEPER) || isWithin(name, AUDIT));
        if (!ignored.isEmpty()) {
            context.getLogger(ZooKeeperLoggers.class)
                    .warn(
                            "The settings for the loggers {} have no effect, because Paddock has no such classes."
                                    + " Configure org.apache.zookeeper, or a logger below io.paddock",
                            ignored);
        }
    }

    private static boolean isWithin(String logger, String parent) {
        return logger.equals(parent) || logger.startsWith(parent + ".");
    }

    private static void copy(Logger from, Logger to) {
        if (from.getLevel() != null) {
            to.setLevel(from.getLevel());
        }
        to.setAdditive(from.isAdditive());
        from.iteratorForAppenders().forEachRemaining(to::addAppender);
    }
}
