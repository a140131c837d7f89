package com.example;

import io.paddock.server.auth.provider.AuthProvider;
import io.paddock.server.auth.provider.AuthRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Authenticates clients by tokens. Each line of a file has the SHA-256 hash of a token in hex, and then the token's IDs,
 * separated by spaces. docs/security/authentication.md shows how to build and install this class.
 *
 * <p>Tokens must be long and random, because the hash is fast and has no salt.
 */
public final class TokenProvider implements AuthProvider {

    private Path file;

    @Override
    public void start(Map<String, String> options) throws IOException {
        if (!options.containsKey("file")) {
            throw new IllegalArgumentException("Set authProvider.<name>.file to the path of the token file");
        }
        file = Path.of(options.get("file"));
        readLines(); // A wrong path stops the start, before any client depends on it.
    }

    @Override
    public String scheme() {
        return "token";
    }

    /** Reads the file each time, so that a new or revoked token needs no restart. A provider may block like this. */
    @Override
    public List<String> authenticate(AuthRequest request) throws IOException {
        String hash = sha256(request.credentials());
        for (String line : readLines()) {
            List<String> words = List.of(line.strip().split("\\s+"));
            if (words.get(0).equalsIgnoreCase(hash)) {
                return words.subList(1, words.size());
            }
        }
        return List.of();
    }

    private List<String> readLines() throws IOException {
        return Files.readString(file).replace("\uFEFF", "").lines().toList(); // Some editors add a byte order mark.
    }

    private static String sha256(byte[] token) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(token));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("Every Java has SHA-256", e);
        }
    }
}
