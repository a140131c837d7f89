package io.paddock.common.login;

import java.security.Principal;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Date;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.security.auth.RefreshFailedException;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.kerberos.KeyTab;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;

/**
 * The credentials that the login modules of a {@link JaasSection} have obtained. Any thread may read them.
 * {@link #renew} replaces the ticket as a whole, so a SASL exchange in flight keeps the ticket with which it began.
 */
public final class JaasLogin {

    /** A ticket is renewed when so much of its time is over. */
    private static final double RENEWAL_AGE = 0.8;

    /** What Java's module says when it has neither key nor ticket, and would ask a person. */
    private static final Pattern WOULD_ASK =
            Pattern.compile("No CallbackHandler available|Unable to obtain (password|Princi?pal)");

    private final JaasSection section;

    /** Written by the one who renews, read by any. */
    private volatile Subject subject;

    private JaasLogin(JaasSection section, Subject subject) {
        this.section = section;
        this.subject = subject;
    }

    /** Logs in. For Kerberos this may ask a KDC. The message of what it throws names section, file and reason. */
    public static JaasLogin open(JaasSection section) throws LoginException {
        return new JaasLogin(section, login(section));
    }

    /**
     * Like {@link #open}, but a keytab without the principal's key is reported instead of thrown. Java reads the keytab again
     * for each authentication that it accepts, so the key may arrive later.
     */
    public static JaasLogin openToAccept(JaasSection section, Consumer<String> missingKey) throws LoginException {
        Subject subject = runModules(section);
        if (hasOnlyEmptyTables(subject)) {
            missingKey.accept(section.missingKey());
        }
        return new JaasLogin(section, subject);
    }

    private static Subject login(JaasSection section) throws LoginException {
        Subject subject = runModules(section);
        if (hasOnlyEmptyTables(subject)) {
            throw noLogin(section, section.missingKey());
        }
        return subject;
    }

    private static Subject runModules(JaasSection section) throws LoginException {
        Subject subject = new Subject();
        try {
            new LoginContext(section.name(), subject, null, section.configuration()).login();
        } catch (LoginException | SecurityException refused) {
            String why = String.valueOf(refused.getMessage());
            throw noLogin(section, WOULD_ASK.matcher(why).lookingAt() ? section.missingKey() : why);
        }
        return subject;
    }

    private static LoginException noLogin(JaasSection section, String why) {
        return new LoginException("JAAS login failed for " + section.where() + ": " + why);
    }

    /** With {@code isInitiator=false} Java looks into the table only when the first client comes. */
    private static boolean hasOnlyEmptyTables(Subject subject) {
        Set<Object> secrets = subject.getPrivateCredentials();
        return !secrets.isEmpty()
                && secrets.stream()
                        .allMatch(secret -> secret instanceof KeyTab table
                                && table.getPrincipal() != null
                                && table.getKeys(table.getPrincipal()).length == 0);
    }

    public JaasSection section() {
        return section;
    }

    /** The Kerberos principal, {@code name/host@REALM}; null if this is a login by password. */
    public String principal() {
        return subject.getPrincipals(KerberosPrincipal.class).stream()
                .map(Principal::getName)
                .findFirst()
                .orElse(null);
    }

    public boolean isKerberos() {
        return principal() != null;
    }

    /** The user of a login by password; null if the section names none. */
    String user() {
        return first(subject.getPublicCredentials(String.class));
    }

    /** The password of a login by password; null if the section has none. */
    String password() {
        return first(subject.getPrivateCredentials(String.class));
    }

    private static String first(Iterable<String> credentials) {
        var iterator = credentials.iterator();
        return iterator.hasNext() ? iterator.next() : null;
    }

    /** Carries something out as the one who is logged in. */
    public <T> T as(PrivilegedExceptionAction<T> action) throws SaslException {
        try {
            return Subject.doAs(subject, action);
        } catch (PrivilegedActionException failed) {
            if (failed.getException() instanceof SaslException known) {
                throw known;
            }
            throw new SaslException(failed.getException().getMessage(), failed.getException());
        }
    }

    /** When the ticket is to be renewed, by the wall clock in ms; {@link Long#MAX_VALUE} if there is none. */
    public long renewalMs() {
        KerberosTicket ticket = ticket();
        if (ticket == null || ticket.getEndTime() == null) {
            return Long.MAX_VALUE;
        }
        Date start = ticket.getStartTime() == null ? ticket.getAuthTime() : ticket.getStartTime();
        long endMs = ticket.getEndTime().toInstant().toEpochMilli();
        long startMs = start == null ? endMs : start.toInstant().toEpochMilli();
        return startMs + (long) (RENEWAL_AGE * (endMs - startMs));
    }

    /** The ticket that buys others; null if there is none. */
    private KerberosTicket ticket() {
        for (KerberosTicket ticket : subject.getPrivateCredentials(KerberosTicket.class)) {
            KerberosPrincipal server = ticket.getServer();
            if (server != null && server.getName().startsWith("krbtgt/")) {
                return ticket;
            }
        }
        return null;
    }

    /**
     * Gets a new ticket: by the key table, or from the ticket cache if somebody has renewed that, or by renewing the ticket itself.
     * If none of it works the old one stays.
     */
    public void renew() throws LoginException {
        KerberosTicket old = ticket();
        LoginException refusal = null;
        try {
            Subject next = login(section);
            JaasLogin renewed = new JaasLogin(section, next);
            if (old == null || renewed.ticket() == null || renewed.renewalMs() > renewalMs()) {
                subject = next;
                return;
            }
        } catch (LoginException refused) {
            refusal = refused;
        }
        if (old != null && old.isRenewable()) {
            try {
                old.refresh();
                return;
            } catch (RefreshFailedException refused) {
                refusal = new LoginException(
                        "The Kerberos ticket of " + principal() + " cannot be renewed: " + refused.getMessage());
            }
        }
        throw refusal != null
                ? refusal
                : new LoginException("The Kerberos ticket of " + principal() + " expires at "
                        + old.getEndTime()
                        + " and cannot be renewed: run kinit again, or use a keytab (useKeyTab=true)");
    }
}
