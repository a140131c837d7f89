package io.paddock.server.backup;

import io.paddock.client.cli.output.OutputTarget;
import io.paddock.client.cli.output.OutputTarget.Kind;
import io.paddock.common.BusyFiles;
import io.paddock.common.PrivateFiles;
import io.paddock.server.export.SubtreeExport;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Where {@code paddock backup export} writes: a new file, a pipe or a device, or standard output. */
record ExportDestination(OutputTarget target, PrintStream standardOutput) {

    static ExportDestination of(Path path, PrintStream standardOutput) throws BackupProblem, IOException {
        OutputTarget target;
        try {
            target = OutputTarget.of(path);
        } catch (OutputTarget.Unusable e) {
            throw new BackupProblem(e.getMessage());
        }
        if (target.kind() == Kind.FILE && Files.exists(path)) {
            throw new BackupProblem(path + " exists already.");
        }
        return new ExportDestination(target, standardOutput);
    }

    boolean isStandardOutput() {
        return target.kind() == Kind.STANDARD_OUTPUT;
    }

    /** Returns the number of znodes. */
    int write(Tree tree, io.paddock.common.Path root) throws BackupProblem, IOException {
        if (isStandardOutput()) {
            int count = SubtreeExport.writeFile(tree, root, standardOutput);
            if (standardOutput.checkError()) {
                throw new BackupProblem("The export is incomplete: standard output is closed, or its disk is full.");
            }
            return count;
        } else if (target.kind() == Kind.STREAM) {
            try (OutputStream stream = Files.newOutputStream(target.path(), StandardOpenOption.WRITE)) {
                return SubtreeExport.writeFile(tree, root, stream);
            }
        }
        // The file is created owner-only, because ACLs contain password hashes.
        Path file = target.path();
        Path unfinished = PrivateFiles.createFile(file.resolveSibling(file.getFileName() + ".part"));
        int count;
        try (OutputStream to = Files.newOutputStream(unfinished, StandardOpenOption.WRITE);
                FileChannel written = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
            count = SubtreeExport.writeFile(tree, root, to); // Closes the stream.
            written.force(true);
        } catch (IOException e) {
            BusyFiles.delete(unfinished);
            throw e;
        }
        BusyFiles.move(unfinished, file);
        return count;
    }
}
