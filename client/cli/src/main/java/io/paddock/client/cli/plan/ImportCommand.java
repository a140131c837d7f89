package io.paddock.client.cli.plan;

import io.paddock.client.ClientException;
import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.command.PathCheck;
import io.paddock.client.cli.export.ExportReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.StringJoiner;

/**
 * {@code import}: checks a whole export, and then creates its znodes. What is there already and the same is left alone, so that an import that was
 * interrupted is resumed by doing it again.
 */
public final class ImportCommand implements Command {

    private static final CommandSpec SPEC = CommandSpec.of(
                    "import", "[--overwrite] [--dry-run] file [path]", "Creates the znodes of an export file.")
            .longOption("overwrite", null, "Replace the data and ACL of existing znodes")
            .longOption("dry-run", null, "Only report what would be done")
            .longOption(
                    "counter-steps",
                    "count",
                    "The most creates and deletes of a child to advance sequence counters; default "
                            + SubtreeImport.COUNTER_STEPS)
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
        long budget = budget(in.value("counter-steps"));
        ImportRun run = null;
        try (ImportFile source = ImportFile.open(file)) {
            String root;
            try (ExportReader export = source.read()) {
                root = destination == null ? export.header().root() : destination;
            }
            ImportRun planned =
                    new ImportRun(in.client(), in.output(), root, in.has("overwrite"), in.has("dry-run"), budget);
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
        // Scripts compare the summary, so these lines go to standard error. Even -q shows the load that a dry run
        // expects.
        boolean announces = in.has("dry-run") && run.counts().counterSteps > 0;
        if (announces || !in.output().isQuiet()) {
            run.counts().numberNotes(in.has("dry-run"), budget).forEach(in.output()::error);
        }
        if (run.counts().failures > 0) {
            throw new CommandFailure("Not imported: " + run.counts().failures + "; see above.", advice(run.counts()));
        } else if (run.counts().numberWarnings > 0) {
            throw new CommandFailure(
                    "The import is incomplete: some sequence counters or versions stay too low; see above.");
        } else if (run.counts().lostTtls) {
            throw new CommandFailure(
                    "The import is incomplete: some znodes have lost their TTL and never expire; see above.");
        }
    }

    private static long budget(String text) throws CommandFailure {
        if (text == null) {
            return SubtreeImport.COUNTER_STEPS;
        } else if (!text.matches("[0-9]{1,18}")) {
            throw new CommandFailure("--counter-steps is " + text + "; expected a whole number, 0 or more.");
        }
        return Long.parseLong(text);
    }

    /** Returns null if the errors say it all. */
    private static String advice(ImportCounts counts) {
        StringJoiner advice = new StringJoiner(" ");
        if (counts.denied) {
            advice.add("Run addauth as a user with all permissions on these znodes and their parents.");
        }
        if (counts.lacksParent) {
            advice.add("Create the missing parent first, with create -p.");
        }
        if (counts.replaceable) {
            advice.add("--overwrite replaces znodes that differ.");
        }
        return advice.length() == 0 ? null : advice.toString();
    }

    private static void show(Invocation in, ImportRun run) {
        in.output().show(run.counts().summary(in.has("dry-run")));
    }
}
