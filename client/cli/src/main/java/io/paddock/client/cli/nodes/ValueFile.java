package io.paddock.client.cli.nodes;

import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.output.OutputTarget;
import io.paddock.common.BusyFiles;
import io.paddock.common.PrivateFiles;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/** The option {@code --file} of {@code create}, {@code set} and {@code get}. The file holds the exact bytes of a znode. */
final class ValueFile {

    static final String OPTION = "file";

    private ValueFile() {}

    static byte[] read(Invocation in) throws CommandFailure {
        String name = in.value(OPTION);
        if (name.equals("-") && !in.connection().isOneCommand()) {
            throw new CommandFailure("Standard input carries the shell's commands. Name a file, or run one command.");
        }
        try (InputStream file = name.equals("-") ? System.in : Files.newInputStream(Path.of(name))) {
            return file.readAllBytes();
        } catch (IOException e) {
            throw new CommandFailure("Cannot read " + name + ": " + reason(e) + ". Nothing was changed.");
        }
    }

    static void write(Invocation in, byte[] data) throws CommandFailure {
        String name = in.value(OPTION);
        try {
            OutputTarget target = OutputTarget.of(Path.of(name));
            switch (target.kind()) {
                case FILE -> toFile(target.path(), data, in.has("overwrite"));
                case STREAM -> Files.write(target.path(), data, StandardOpenOption.WRITE);
                case STANDARD_OUTPUT -> toStandardOutput(in, data);
            }
        } catch (IOException e) {
            throw new CommandFailure("Cannot write " + name + ": " + reason(e));
        }
    }

    /** The data may be a secret, so only the owner can read the file. A failure leaves an earlier file as it was. */
    private static void toFile(Path file, byte[] data, boolean overwrite) throws IOException, CommandFailure {
        if (Files.exists(file) && !overwrite) {
            throw new CommandFailure(
                    file + " already exists and was not replaced.", "Name another file, or add --overwrite.");
        }
        Path temporary = PrivateFiles.createFile(file.resolveSibling("zkcli-" + UUID.randomUUID() + ".part"));
        try {
            Files.write(temporary, data, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            BusyFiles.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            BusyFiles.deleteIfExists(temporary);
        }
    }

    private static void toStandardOutput(Invocation in, byte[] data) throws IOException, CommandFailure {
        if (in.output().isTerminal()) {
            throw new CommandFailure("The data could control the terminal. Redirect standard output, or name a file.");
        } else if (!in.output().isQuiet() || in.has("s")) {
            throw new CommandFailure(
                    "Standard output would carry more than the data. Start the shell with -q and omit -s, or name a file.");
        }
        in.output().flush();
        new FileOutputStream(FileDescriptor.out).write(data); // The shell still needs the descriptor, so it stays open.
    }

    private static String reason(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        return e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
    }
}
