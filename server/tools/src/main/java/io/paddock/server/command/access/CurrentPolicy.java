package io.paddock.server.command.access;

import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.policy.InvalidPolicy;
import io.paddock.server.policy.Policy;
import io.paddock.server.policy.PolicyParser;
import io.paddock.server.runtime.settings.PolicyFile;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The installed access policy, to which a {@link Draft} adds grants. {@code lines} omits the final {@code end} line. */
record CurrentPolicy(List<String> lines, List<Grant> grants) {
    /**
     * Reads the lines from this host's policy file if that file has the same policy as the server. Otherwise rebuilds them from the
     * response. The file is preferred because the response omits password hashes and comments, which may hold secrets.
     */
    static CurrentPolicy of(Response response, List<String> warnings) throws IOException {
        Optional<List<String>> local = localLines(response);
        return new CurrentPolicy(
                local.isPresent() ? local.get() : rebuiltLines(response, warnings), response.effectiveGrants());
    }

    private static Optional<List<String>> localLines(Response response) {
        Set<String> schemes =
                identities(response).map(identity -> identity.split(":", 2)[0]).collect(Collectors.toSet());
        try {
            String text = PolicyFile.text(Path.of(response.file()));
            Policy policy = PolicyParser.parse(text, new AccessRules(AuthOptions.DEFAULT, schemes));
            return policy.fingerprint().equals(response.fingerprint()) && policy.isEnforced() == response.isEnforced()
                    ? Optional.of(text.lines()
                            .filter(line -> !PolicyParser.isEnd(line))
                            .toList())
                    : Optional.empty();
        } catch (IOException | InvalidPolicy | InvalidPathException notOnThisHost) {
            return Optional.empty();
        }
    }

    private static List<String> rebuiltLines(Response response, List<String> warnings) throws IOException {
        if (identities(response).anyMatch(CurrentPolicy::lacksHash)) {
            String problem =
                    "The servers do not reveal the hashes in their policy, so the draft cannot keep the digest lines."
                            + " Run this command on a server, as a user that can read " + response.file() + ".";
            if (response.isEnforced()) {
                throw new IOException(problem);
            }
            warnings.add(problem);
        }
        List<String> lines = new ArrayList<>(List.of("mode " + response.mode()));
        response.networks().forEach(network -> lines.add("network " + network));
        response.grants().stream()
                .map(Response.Granted::grant)
                .forEach(grant -> lines.add((lacksHash(grant.identity()) ? "# " : "") + grant.line()));
        response.audited()
                .forEach(identity ->
                        lines.add((lacksHash(identity) ? "# " : "") + "audit " + PolicyParser.quote(identity)));
        return lines;
    }

    private static Stream<String> identities(Response response) {
        return Stream.concat(response.grants().stream().map(Response.Granted::identity), response.audited().stream());
    }

    private static boolean lacksHash(String identity) {
        return identity.startsWith("digest:");
    }
}
