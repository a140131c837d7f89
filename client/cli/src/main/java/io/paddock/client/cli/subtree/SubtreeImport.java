package io.paddock.client.cli.subtree;

import io.paddock.client.Client;
import io.paddock.client.cli.output.Output;
import java.io.IOException;
import java.io.OutputStream;

/**
 * The shell's {@code import}, for a program that makes the export itself.
 *
 * @param output receives progress and the reasons for refused znodes
 * @param root where the export's root goes
 */
public record SubtreeImport(Client client, Output output, String root, boolean overwrite, boolean dryRun) {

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
     */
    public record Counts(
            long created,
            long replaced,
            long same,
            long ephemerals,
            long refused,
            long numberWarnings,
            boolean lacksNumbers) {}

    /** Writes nothing unless the whole export has arrived and is valid. */
    public Counts run(Export export, Preview preview) throws IOException, InterruptedException {
        try (ImportFile source = ImportFile.of(export)) {
            ImportRun run = new ImportRun(client, output, root, overwrite, dryRun);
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
                    counts.lacksNumbers);
        }
    }
}
