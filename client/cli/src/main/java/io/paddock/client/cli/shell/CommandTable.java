package io.paddock.client.cli.shell;

import io.paddock.client.cli.command.Command;
import io.paddock.common.Spelling;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** The commands by name. Filled at the start, then only read. */
public final class CommandTable {

    private static final int TYPOS_MAX = 2;

    /** Commands that ZooKeeper has removed, and their replacements. */
    private static final Map<String, String> REMOVED = Map.of("rmr", "deleteall", "ls2", "ls -s");

    private final Map<String, Command> commands = new TreeMap<>();

    public CommandTable add(Command command) {
        commands.put(command.spec().name(), command);
        return this;
    }

    /** Null if there is none of that name. */
    public Command find(String name) {
        return commands.get(name);
    }

    /** Sorted by name. */
    public Collection<Command> all() {
        return Collections.unmodifiableCollection(commands.values());
    }

    /** The usage text of ZooKeeper's shell, which is its answer to everything that it does not know. */
    String usage() {
        StringBuilder text =
                new StringBuilder("ZooKeeper -server host:port -client-configuration properties-file cmd args\n");
        commands.values().stream()
                .filter(command -> !command.spec().isOurs())
                .forEach(command ->
                        text.append('\t').append(command.spec().usage()).append('\n'));
        return text.toString();
    }

    /** Returns what a person probably meant, or null. Unlike {@link #nearest}, it is no part of the output for scripts. */
    String suggestion(String typed) {
        if (REMOVED.containsKey(typed)) {
            return REMOVED.get(typed);
        }
        for (int i = 1; i < typed.length(); i++) {
            String swapped = typed.substring(0, i - 1) + typed.charAt(i) + typed.charAt(i - 1) + typed.substring(i + 1);
            if (commands.containsKey(swapped)) {
                return swapped;
            }
        }
        String nearest = nearest(typed);
        boolean similar = nearest != null
                && (nearest.equalsIgnoreCase(typed) || 2 * Spelling.distance(typed, nearest) <= typed.length());
        return similar ? nearest : null;
    }

    /** The name that is nearest to a mistyped one; null if none is near. */
    String nearest(String typed) {
        String nearest = null;
        int least = TYPOS_MAX + 1;
        for (String name : commands.keySet()) {
            int typos = typed.equalsIgnoreCase(name) ? 0 : Spelling.distance(typed, name);
            // Every short word is near to cp and mv, and a wrong guess at those would change data.
            boolean tooShort =
                    name.length() <= TYPOS_MAX && commands.get(name).spec().isOurs();
            if (typos < least && (typos == 0 || !tooShort)) {
                nearest = name;
                least = typos;
            }
        }
        return nearest;
    }
}
