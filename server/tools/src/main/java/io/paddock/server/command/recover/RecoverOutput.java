package io.paddock.server.command.recover;

import io.paddock.common.Zxid;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.storage.recovery.RecoveredState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The output of {@code paddock recover}. Sentences are printed at once, so that the plan precedes any change. With {@code --json}, they
 * become the field {@code messages} of one object, which is printed only if the command succeeds. Used by the main thread.
 */
final class RecoverOutput {

    private final Terminal terminal;
    private final boolean json;
    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final List<String> messages = new ArrayList<>();

    RecoverOutput(Terminal terminal, boolean json) {
        this.terminal = terminal;
        this.json = json;
    }

    void println(String sentence) {
        if (json) {
            messages.add(sentence.strip());
        } else {
            terminal.println(sentence);
        }
    }

    /** Sets a field of the JSON object. The value may be null. */
    void field(String name, Object value) {
        fields.put(name, value);
    }

    /** @param data null if this server has none */
    void addDataFields(RecoveredState data) {
        field("last_zxid", data == null ? null : Zxid.toHex(data.lastZxid()));
        field(
                "last_write",
                data == null || data.newestTimeMs() == 0
                        ? null
                        : Instant.ofEpochMilli(data.newestTimeMs()).toString());
    }

    void printMembers(Ensemble members) {
        field("voters", members.voters());
        field("members", EnsembleText.linesWithoutVersion(members));
        println("The new members:");
        EnsembleText.linesWithoutVersion(members).forEach(line -> println("  " + line));
    }

    static String describeLastZxid(RecoveredState data) {
        return "This server's data ends at zxid " + Zxid.toHex(data.lastZxid())
                + (data.newestTimeMs() == 0 ? "" : ", written " + Instant.ofEpochMilli(data.newestTimeMs())) + ".";
    }

    void finish(String nextStep) {
        if (json) {
            fields.put("messages", messages);
            fields.put("next_step", nextStep);
            terminal.json(fields);
        } else {
            terminal.println(nextStep);
        }
    }
}
