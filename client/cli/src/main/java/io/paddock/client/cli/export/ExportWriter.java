package io.paddock.client.cli.export;

import io.paddock.client.RefusedException;
import io.paddock.client.cli.command.ErrorTexts;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Json;
import io.paddock.client.cli.output.Output;
import java.io.IOException;

/**
 * Formats the znodes of one export, and marks the end of the file with the field {@code complete}. Without that mark, a file that is cut off
 * between two lines looks like a smaller subtree.
 *
 * <p>An ordinary export has the mark in its last znode, so every line after the header is a znode. A reproducible export has the mark on a
 * line of its own, so users can remove and append znodes.
 *
 * <p>Owned by the exporting thread.
 */
final class ExportWriter implements ExportRun.Receiver {

    private static final int SHOWN_MAX = 20;

    /** Receives each line with its line feed. */
    interface Lines {
        void write(String line) throws IOException;
    }

    private final Output output;
    private final boolean reproducible;
    private final Lines lines;

    /** The znode that may be the last. It is not written yet. */
    private ExportedNode last;

    private long refused;

    ExportWriter(Output output, boolean reproducible, Lines lines) {
        this.output = output;
        this.reproducible = reproducible;
        this.lines = lines;
    }

    @Override
    public boolean take(ExportedNode node) throws IOException {
        if (reproducible && node.ephemeral()) {
            return false;
        } else if (reproducible) {
            lines.write(node.reproducible().line());
        } else {
            if (last != null) {
                lines.write(last.line());
            }
            last = node;
        }
        return true;
    }

    @Override
    public void onRefused(String path, RefusedException failure) {
        if (++refused <= SHOWN_MAX) {
            output.error(ErrorTexts.text(failure));
        } else if (refused == SHOWN_MAX + 1) {
            output.error("...");
        }
    }

    void end() throws IOException {
        lines.write(Json.line((last == null ? new Fields() : last.fields()).and(ExportedNode.COMPLETE, refused == 0)));
    }
}
