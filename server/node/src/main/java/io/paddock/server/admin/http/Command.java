package io.paddock.server.admin.http;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The commands of the AdminServer with their other names (operations, section 10.2), in the order in which they are listed. */
enum Command {
    CONFIGURATION(Needs.SERVING, "conf", "config"),
    CONNECTION_STAT_RESET(Needs.SERVING, "crst"),
    CONNECTIONS(Needs.SERVING, "cons"),
    DIRS(Needs.SERVING),
    DUMP(Needs.SERVING),
    ENVIRONMENT(Needs.NOTHING, "env", "envi"),
    GET_TRACE_MASK(Needs.NOTHING, "gtmk"),
    HASH(Needs.SERVING),
    INITIAL_CONFIGURATION(Needs.SERVING, "icfg"),
    IS_READ_ONLY(Needs.SERVING, "isro"),
    LAST_SNAPSHOT(Needs.SERVING, "lsnp"),
    LEADER(Needs.SERVING, "lead"),
    MONITOR(Needs.SERVING, "mntr"),
    OBSERVER_CONNECTION_STAT_RESET(Needs.SERVING, "orst"),
    OBSERVERS(Needs.SERVING, "obsr"),
    RESTORE(Needs.SERVING, "rest"),
    RUOK(Needs.SERVING),
    SERVER_STATS(Needs.SERVING, "srvr"),
    SET_TRACE_MASK(Needs.NOTHING, "stmk"),
    SNAPSHOT(Needs.SERVING, "snap"),
    STAT_RESET(Needs.SERVING, "srst"),
    STATS(Needs.SERVING, "stat"),
    SYSTEM_PROPERTIES(Needs.NOTHING, "sysp"),
    VOTING_VIEW(Needs.SERVING),
    WATCH_SUMMARY(Needs.SERVING, "wchs"),
    WATCHES(Needs.SERVING, "wchc"),
    WATCHES_BY_PATH(Needs.SERVING, "wchp"),
    ZABSTATE(Needs.NOTHING),
    /** Not one of ZooKeeper's, and not among those that are listed: programs compare that list. */
    ACTIVITY(Needs.SERVING, "top"),
    // ZooKeeper 3.9 does not have these either.
    DRAIN(Needs.SERVING),
    LARGEST_SUBTREES(Needs.SERVING),
    SHED_CONNECTIONS(Needs.SERVING, "shed"),
    TRANSFER_LEADERSHIP(Needs.SERVING),
    UNDRAIN(Needs.SERVING);

    /** Those of ZooKeeper. */
    static final List<Command> LISTED = Arrays.stream(values())
            .filter(command -> command != ACTIVITY && command != LARGEST_SUBTREES && !command.isMaintenance())
            .toList();

    private enum Needs {
        SERVING,
        NOTHING
    }

    private final Needs needs;

    @SuppressWarnings("ImmutableEnumChecker") // List.of makes none that changes.
    private final List<String> aliases;

    Command(Needs needs, String... aliases) {
        this.needs = needs;
        this.aliases = List.of(aliases);
    }

    /** Null if no command has this name. */
    static Command named(String name) {
        for (Command command : values()) {
            if (command.text().equals(name) || command.aliases.contains(name)) {
                return command;
            }
        }
        return null;
    }

    /** The name that answers show, whichever was asked. */
    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether it looks at each watch, ephemeral or znode, which may take seconds. */
    boolean isReport() {
        return this == DUMP
                || this == WATCH_SUMMARY
                || this == WATCHES
                || this == WATCHES_BY_PATH
                || this == LARGEST_SUBTREES;
    }

    /** Whether it moves the leadership or clients. These commands require POST. */
    boolean isMaintenance() {
        return this == DRAIN || this == SHED_CONNECTIONS || this == TRANSFER_LEADERSHIP || this == UNDRAIN;
    }

    /** Whether the response contains paths of znodes. */
    boolean listsPaths() {
        return this == DUMP || this == WATCHES || this == WATCHES_BY_PATH || this == ACTIVITY;
    }

    /** Whether the command may depend on the {@code Authorization} header. A restore is checked before its upload. */
    boolean checksCredentials() {
        return listsPaths() || isMaintenance() || this == SNAPSHOT || this == LARGEST_SUBTREES;
    }

    /** Whether the command changes something on the server. Most of these are GET requests, as in ZooKeeper. */
    boolean hasSideEffects() {
        return switch (this) {
            case CONNECTION_STAT_RESET, OBSERVER_CONNECTION_STAT_RESET, RESTORE, SET_TRACE_MASK, SNAPSHOT, STAT_RESET ->
                true;
            default -> isMaintenance();
        };
    }

    /** True if only a server that serves its clients has an answer. */
    boolean needsServing() {
        return needs == Needs.SERVING;
    }
}
