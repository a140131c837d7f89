package io.paddock.server.admin.http;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The AdminServer's commands and their aliases (operations, section 10.2), in the order in which they are listed. */
enum Command {
    CONFIGURATION("conf", "config"),
    CONNECTION_STAT_RESET("crst"),
    CONNECTIONS("cons"),
    DIRS,
    DUMP,
    ENVIRONMENT("env", "envi"),
    GET_TRACE_MASK("gtmk"),
    HASH,
    INITIAL_CONFIGURATION("icfg"),
    IS_READ_ONLY("isro"),
    LAST_SNAPSHOT("lsnp"),
    LEADER("lead"),
    MONITOR("mntr"),
    OBSERVER_CONNECTION_STAT_RESET("orst"),
    OBSERVERS("obsr"),
    RESTORE("rest"),
    RUOK,
    SERVER_STATS("srvr"),
    SET_TRACE_MASK("stmk"),
    SNAPSHOT("snap"),
    STAT_RESET("srst"),
    STATS("stat"),
    SYSTEM_PROPERTIES("sysp"),
    VOTING_VIEW,
    WATCH_SUMMARY("wchs"),
    WATCHES("wchc"),
    WATCHES_BY_PATH("wchp"),
    ZABSTATE,
    /** Not one of ZooKeeper's, and not among those that are listed: programs compare that list. */
    ACTIVITY("top"),
    // ZooKeeper 3.9 does not have these either.
    ACCESS,
    DRAIN,
    HISTORY,
    HISTORY_EXPORT,
    LARGEST_SUBTREES,
    SESSION_JOURNAL,
    SESSIONS,
    SHED_CONNECTIONS("shed"),
    TRANSFER_LEADERSHIP,
    UNDRAIN;

    /** Those of ZooKeeper. */
    static final List<Command> LISTED = Arrays.stream(values())
            .filter(command -> !command.readsHistory())
            .filter(command -> command != ACTIVITY && command != LARGEST_SUBTREES && !command.isMaintenance())
            .filter(command -> !command.showsIdentities())
            .toList();

    @SuppressWarnings("ImmutableEnumChecker") // List.of makes none that changes.
    private final List<String> aliases;

    Command(String... aliases) {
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

    /** Whether it looks at each watch, ephemeral, znode or session, which may take seconds. */
    boolean isReport() {
        return this == DUMP
                || showsIdentities()
                || this == WATCH_SUMMARY
                || this == WATCHES
                || this == WATCHES_BY_PATH
                || this == LARGEST_SUBTREES;
    }

    /** Whether it searches the logs, which needs the authorization of a snapshot. */
    boolean readsHistory() {
        return this == HISTORY || this == HISTORY_EXPORT;
    }

    /** Whether it moves the leadership or clients. These commands require POST. */
    boolean isMaintenance() {
        return this == DRAIN || this == SHED_CONNECTIONS || this == TRANSFER_LEADERSHIP || this == UNDRAIN;
    }

    /** Whether it links sessions to identities, which needs the authorization of a snapshot. */
    boolean showsIdentities() {
        return this == SESSION_JOURNAL || this == SESSIONS || this == ACCESS;
    }

    /** Whether the response contains paths of znodes. */
    boolean listsPaths() {
        return this == DUMP || this == WATCHES || this == WATCHES_BY_PATH || this == ACTIVITY;
    }

    /** Whether the command may depend on the {@code Authorization} header. A restore is checked before its upload. */
    boolean checksCredentials() {
        return listsPaths()
                || readsHistory()
                || showsIdentities()
                || isMaintenance()
                || this == SNAPSHOT
                || this == LARGEST_SUBTREES;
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
        return switch (this) {
            case ENVIRONMENT,
                    GET_TRACE_MASK,
                    SESSION_JOURNAL,
                    SESSIONS,
                    SET_TRACE_MASK,
                    SYSTEM_PROPERTIES,
                    UNDRAIN,
                    ZABSTATE -> false;
            default -> true;
        };
    }
}
