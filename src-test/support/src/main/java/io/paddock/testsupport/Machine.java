package io.paddock.testsupport;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Skips a test that needs something that this machine lacks, and says what. */
public final class Machine {

    private Machine() {}

    /** Returns the program's file in {@code PATH}. */
    public static Path assumeProgram(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, name).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseGet(() -> abort("needs the program " + name + " in PATH"));
    }

    /** Linux has all of 127.0.0.0/8, and macOS has only 127.0.0.1. */
    public static void assumeAddress(String address) throws IOException {
        try {
            new ServerSocket(0, 1, InetAddress.getAllByName(address)[0]).close();
        } catch (BindException e) {
            abort("needs the local address " + address + ": " + e.getMessage());
        }
    }
}
