package io.paddock.server.runtime.member;

import io.paddock.common.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the quorum oracle from a file. In an ensemble of two voters, the oracle decides whether this server may continue without the other.
 * The result is true only if the file begins with {@code 1}. Each change of the result is logged.
 *
 * <p>Owned by the replica thread, which blocks on the file only while it has no quorum.
 */
final class OracleFile implements BooleanSupplier {

    private static final Logger LOG = LoggerFactory.getLogger(OracleFile.class);

    private static final int BYTES_MAX = 65_536;

    private final Path file;
    private String lastLogged = "";

    OracleFile(Path file) {
        this.file = file;
    }

    @Override
    public boolean getAsBoolean() {
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > BYTES_MAX) {
                return refuse("is missing, or is not a regular file of at most " + BYTES_MAX + " bytes");
            } else if (!TextFile.read(file, StandardCharsets.ISO_8859_1).startsWith("1")) {
                return refuse("does not begin with 1");
            }
        } catch (IOException unreadable) {
            return refuse("cannot be read (" + unreadable + ")");
        }
        logIfChanged(
                "contains 1: this server continues without the other, so acknowledged writes are on one disk only");
        return true;
    }

    private boolean refuse(String why) {
        logIfChanged(why + ": this server waits for the other");
        return false;
    }

    private void logIfChanged(String result) {
        if (!result.equals(lastLogged)) {
            lastLogged = result;
            LOG.warn("The other voter is unreachable, and the oracle file {} {}", file, result);
        }
    }
}
