package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Scheme {@code sasl}: the authorization id that SASL (opcode 102) has found. It has no auth packets. */
public record SaslScheme(String idThatAnybodyMatches) implements Scheme {

    public static final String NAME = "sasl";

    private static final Pattern PRINCIPAL = Pattern.compile("[^/@]*(/[^/@]*)?@[^/@]*");

    /** Whoever authenticates as this matches every SASL id. */
    private static final String SUPER_ID = "super";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isValid(String id) {
        return id.indexOf('@') < 0 || PRINCIPAL.matcher(id).matches();
    }

    @Override
    public boolean matches(String own, String id) {
        return own.equals(id) || own.equals(SUPER_ID) || id.equals(idThatAnybodyMatches);
    }

    @Override
    public Function<String, Collection<String>> index(Set<String> ids) {
        return own -> own.equals(SUPER_ID)
                ? ids
                : Stream.of(own, idThatAnybodyMatches).filter(ids::contains).toList();
    }

    @Override
    public boolean isAuthenticated() {
        return true;
    }

    @Override
    public Decision onPacket(byte[] auth, List<AuthId> who) {
        return Decision.refused(who);
    }
}
