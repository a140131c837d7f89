package io.paddock.client.cli.subtree;

import io.paddock.client.ClientException;
import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.command.PathCheck;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * {@code import}: checks a whole export, and then creates its znodes. What is there already and the same is left alone, so that an import that was
 * interrupted is resumed by doing it again.
 */
public final class ImportCommand implements Command {

    private static final CommandSpec SPEC = CommandSpec.of(
                    "import", "[--overwrite] [--dry-run] file [path]", "Creates the znodes of an export file.")
            .longOption("overwrite", null, "Replace the data and ACL of existing znodes")
            .longOption("dry-run", null, "Only report what would be done")
            .examples("import app.jsonl", "import --dry-run app.jsonl /copy")
            .ours()
            .needs(1)
            .optional(1);

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) throws CommandFailure, InterruptedException {
        Path file = Path.of(in.word(0));
        String destination = in.count() > 1 ? PathCheck.valid(in.pathWord(1)) : null;
        ImportRun run = null;
        try (ImportFile source = ImportFile.open(file)) {
            String root;
            try (ExportReader export = source.read()) {
                root = destination == null ? export.header().root() : destination;
            }
            ImportRun planned = new ImportRun(in.client(), in.output(), root, in.has("overwrite"), in.has("dry-run"));
            ImportCheck.run(source, planned::exists, in.output());
            try (ExportReader export = source.read()) {
                run = planned;
                run.take(export, source.size());
            }
        } catch (NoSuchFileException e) {
            throw new CommandFailure("There is no file " + file + ".");
        } catch (IOException e) {
            if (run != null) {
                run.countAnswered();
                show(in, run);
            }
            if (Thread.interrupted()) {
                throw new InterruptedException(); // Ctrl-C has closed the file.
            }
            throw new CommandFailure("The import cannot be read from " + file + ": " + e.getMessage()
                    + (run == null ? ". Nothing was imported." : ""));
        } catch (ClientException | IllegalArgumentException | InterruptedException e) {
            if (run != null) {
                run.countAnswered();
                show(in, run);
                in.output().hint("Run the import again to resume; it skips znodes that are already imported.");
            }
            throw e;
        }
        show(in, run);
        if (run.counts().failures > 0) {
            throw new CommandFailure(
                    "Not imported: " + run.counts().failures + "; see above.",
                    "--overwrite replaces znodes that differ; create a missing parent first.");
        }
    }

    private static void show(Invocation in, ImportRun run) {
        in.output().show(run.counts().summary(in.has("dry-run")));
    }
}
