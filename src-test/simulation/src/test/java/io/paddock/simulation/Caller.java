package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The identities of a client's connection, and what ACLs mean for them. It follows ZooKeeper's specification, and shares no code with the server's
 * {@code access} package.
 */
record Caller(List<AuthId> identities) {
    /** The digest ID of credentials in the form {@code user:password}. */
    static AuthId digest(String credentials) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest(credentials.getBytes(StandardCharsets.UTF_8));
            return new AuthId(
                    "digest", userOf(credentials) + ":" + Base64.getEncoder().encodeToString(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String userOf(String id) {
        return id.substring(0, id.indexOf(':'));
    }

    Caller with(String credentials) {
        return new Caller(Stream.concat(identities.stream(), Stream.of(digest(credentials)))
                .distinct()
                .toList());
    }

    /** Whether the ACL grants at least one of the permission bits. */
    boolean has(int permissions, List<Acl> acl) {
        return identities.stream().anyMatch(own -> own.scheme().equals("super"))
                || acl.stream().anyMatch(entry -> (entry.perms() & permissions) != 0 && matches(entry.id()));
    }

    private boolean matches(AuthId id) {
        return switch (id.scheme()) {
            case "world" -> true;
            case "ip" ->
                identities.stream().anyMatch(own -> own.scheme().equals("ip") && isInNetwork(own.id(), id.id()));
            default -> identities.contains(id);
        };
    }

    /** Simulated clients have IPv4 addresses. */
    private static boolean isInNetwork(String address, String network) {
        int slash = network.indexOf('/');
        int freeBits = slash < 0 ? 0 : 32 - Integer.parseInt(network.substring(slash + 1));
        return numberOf(address) >> freeBits == numberOf(slash < 0 ? network : network.substring(0, slash)) >> freeBits;
    }

    private static long numberOf(String address) {
        return Arrays.stream(address.split("[.]"))
                .mapToLong(Long::parseLong)
                .reduce(0, (high, low) -> high * 256 + low);
    }

    /** The ACL that a create or a setACL of this caller stores. It is empty if the requested ACL is invalid. */
    @SuppressWarnings("MixedMutabilityReturnType") // Callers only read the result.
    List<Acl> stored(List<Acl> requested) {
        List<AuthId> users =
                identities.stream().filter(own -> own.scheme().equals("digest")).toList();
        List<Acl> stored = new ArrayList<>();
        for (Acl entry : new LinkedHashSet<>(requested)) {
            if (entry.id().scheme().equals("auth") && !users.isEmpty()) {
                users.forEach(user -> stored.add(new Acl(entry.perms(), user)));
            } else if (isValid(entry.id())) {
                stored.add(entry);
            } else {
                return List.of();
            }
        }
        return stored;
    }

    private static boolean isValid(AuthId id) {
        return switch (id.scheme()) {
            case "world" -> id.id().equals("anyone");
            case "digest" -> id.id().matches("[^:]*:[^:]+");
            case "ip" -> id.id().matches("[0-9]+([.][0-9]+){3}(/[0-9]+)?");
            default -> false;
        };
    }

    /** The ACL as getACL returns it: only a caller with ADMIN sees the hashes of passwords. */
    List<Acl> shown(List<Acl> acl) {
        return has(Acl.ADMIN, acl) ? acl : acl.stream().map(Caller::withoutHash).toList();
    }

    private static Acl withoutHash(Acl entry) {
        AuthId id = entry.id();
        return id.scheme().equals("digest")
                ? new Acl(entry.perms(), new AuthId("digest", userOf(id.id()) + ":x"))
                : entry;
    }
}
