package io.paddock.server.session.password;

import io.paddock.common.protocol.ProtectedSession;
import io.paddock.common.protocol.SessionPassword;
import java.security.MessageDigest;
import java.util.List;

/**
 * The passwords that a server issues and accepts (decision 0047). A session that began without a secret always has the computed password.
 *
 * <p>A server keeps one instance until it stops. So if it issues a secret's passwords, every protected session that is connected to it has received
 * one. Rotation relies on that.
 */
public final class SessionPasswords {
    /** Stands for ZooKeeper's password, in the file and in place of a fingerprint. */
    public static final String COMPUTED = "computed";

    public static final SessionPasswords WITHOUT_SECRET =
            new SessionPasswords(PasswordSource.COMPUTED, List.of(PasswordSource.COMPUTED));

    /** Null if the server only accepts secrets. */
    private final PasswordSource issued;

    /** Includes {@link #issued}. */
    private final List<PasswordSource> accepted;

    SessionPasswords(PasswordSource issued, List<PasswordSource> accepted) {
        this.issued = issued;
        this.accepted = List.copyOf(accepted);
    }

    public boolean protectsNewSessions() {
        return issued != null && !issued.equals(PasswordSource.COMPUTED);
    }

    /** Whether a client that resumes this session here must have been given its password. */
    public boolean protects(long sessionId) {
        return ProtectedSession.isProtected(sessionId) && !accepted.contains(PasswordSource.COMPUTED);
    }

    /** The password may be null. */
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

    /** Returns a fingerprint, {@link #COMPUTED}, or null if protected sessions keep the passwords that they have. */
    public String issuedName() {
        return issued == null ? null : issued.name();
    }

    /** Sorted, so that the order of the file's lines does not make servers differ. */
    public List<String> acceptedNames() {
        return accepted.stream().map(PasswordSource::name).distinct().sorted().toList();
    }
}
