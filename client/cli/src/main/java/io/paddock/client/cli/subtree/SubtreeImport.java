package io.paddock.client.cli.subtree;

import io.paddock.client.Client;
import io.paddock.client.cli.output.Output;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * The shell's {@code import}, for a program that makes the export itself.
 *
 * @param output receives progress and the reasons for refused znodes
 * @param root where the export's root goes
 * @param counterSteps how often the whole import may create and delete a child to advance sequence counters
 */
public record SubtreeImport(
        Client client, Output output, String root, boolean overwrite, boolean dryRun, long counterSteps) {

    /** The default budget. It causes roughly 125 MB of transaction log. */
    public static final long COUNTER_STEPS = 1_000_000;

    /** Writes an export. It may close the stream. */
    public interface Export {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Receives each write that a dry run would make. */
    public interface Preview {
        void onWrite(String path, boolean replaces);
    }

    /**
     * Each znode of the export counts once in the first five numbers.
     *
     * @param numberWarnings the warnings about sequence counters and data versions that may stay too low
     * @param lacksNumbers the export has no counters and versions
     * @param numberNotes the raised versions and the steps, as lines for the user
     * @param replaceable overwriting would help with some refused znode
     * @param denied some znode was refused for a missing permission
     */
    public record Counts(
            long created,
            long replaced,
            long same,
            long ephemerals,
            long refused,
            long numberWarnings,
            boolean lacksNumbers,
            long raisedVersions,
            long counterSteps,
            List<String> numberNotes,
            boolean replaceable,
            boolean denied) {}

    /** Writes nothing unless the whole export has arrived and is valid. */
    public Counts run(Export export, Preview preview) throws IOException, InterruptedException {
        try (ImportFile source = ImportFile.of(export)) {
            ImportRun run = new ImportRun(client, output, root, overwrite, dryRun, counterSteps);
            ImportCheck.run(source, run::exists, output);
            run.previewTo(preview);
            try (ExportReader reader = source.read()) {
                run.take(reader, source.size());
            }
            ImportCounts counts = run.counts();
            return new Counts(
                    counts.created,
                    counts.replaced,
                    counts.same,
                    counts.ephemerals,
                    counts.failures,
                    counts.numberWarnings,
                    counts.lacksNumbers,
                    counts.raisedVersions,
                    counts.counterSteps,
                    counts.numberNotes(dryRun, counterSteps),
                    counts.replaceable,
                    counts.denied);
        }
    }
}
