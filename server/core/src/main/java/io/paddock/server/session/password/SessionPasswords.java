package io.paddock.server.session.password;

import io.paddock.common.protocol.ProtectedSession;
import io.paddock.common.protocol.SessionPassword;
import java.security.MessageDigest;
import java.util.List;
import java.util.stream.Stream;

/**
 * Issues and checks session passwords (decision 0047). A session is <em>protected</em> if it was created by a server that issues passwords
 * from a session secret. Any other session always has the <em>computed</em> password, which ZooKeeper derives from the session ID alone.
 *
 * <p>A server keeps one instance until it stops. So if the server issues passwords from a secret, every protected session that is connected
 * to it has received such a password. Secret rotation relies on this.
 */
public final class SessionPasswords {
    /** The name of ZooKeeper's computed password, which is used in the secrets file and in place of a fingerprint. */
    public static final String COMPUTED = "computed";

    public static final SessionPasswords WITHOUT_SECRET =
            new SessionPasswords(PasswordSource.COMPUTED, List.of(PasswordSource.COMPUTED));

    /** The source of issued passwords; null if the file has only {@code accept} lines. */
    private final PasswordSource issued;

    /** Includes {@link #issued}. */
    private final List<PasswordSource> accepted;

    SessionPasswords(PasswordSource issued, List<PasswordSource> accepted) {
        this.issued = issued;
        this.accepted = List.copyOf(accepted);
    }

    /** Returns passwords that are issued like these, and that also accept what {@code other} accepts. */
    public SessionPasswords alsoAccepting(SessionPasswords other) {
        return new SessionPasswords(
                issued,
                Stream.concat(accepted.stream(), other.accepted.stream()).toList());
    }

    public boolean protectsNewSessions() {
        return issued != null && !issued.equals(PasswordSource.COMPUTED);
    }

    /** Returns true if a client can resume this session here only with a password that a server issued, not with a computed one. */
    public boolean protects(long sessionId) {
        return ProtectedSession.isProtected(sessionId) && !accepted.contains(PasswordSource.COMPUTED);
    }

    /** Returns true if the password is valid for the session. The password may be null. */
    public boolean accepts(long sessionId, byte[] password) {
        if (!ProtectedSession.isProtected(sessionId)) {
            return SessionPassword.matches(sessionId, password);
        }
        return accepted.stream()
                .anyMatch(source -> MessageDigest.isEqual(source.passwords().apply(sessionId), password));
    }

    /** Returns the password for the connect response. If the session is resumed, the caller must have checked the presented password. */
    public byte[] issue(long sessionId, byte[] presented) {
        if (!ProtectedSession.isProtected(sessionId)) {
            return SessionPassword.of(sessionId);
        }
        return issued == null ? presented : issued.passwords().apply(sessionId);
    }

    /**
     * Returns the name of the source of issued passwords: the fingerprint of a secret, or {@link #COMPUTED}. Returns null if protected
     * sessions keep their existing passwords.
     */
    public String issuedName() {
        return issued == null ? null : issued.name();
    }

    /**
     * Returns the names of the accepted sources. They are sorted, so that servers report the same list regardless of the line order in
     * their files.
     */
    public List<String> acceptedNames() {
        return accepted.stream().map(PasswordSource::name).distinct().sorted().toList();
    }
}
