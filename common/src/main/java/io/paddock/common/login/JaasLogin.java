package io.paddock.common.login;

import java.security.Principal;
import java.util.Date;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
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

    /** The fraction of a ticket's lifetime after which it is renewed. */
    private static final double RENEWAL_AGE = 0.8;

    /** Matches the error of Java's Kerberos module when it has neither a key nor a ticket, and would have to prompt the user. */
    private static final Pattern NEEDS_PROMPT =
            Pattern.compile("No CallbackHandler available|Unable to obtain (password|Princi?pal)");

    private final JaasSection section;

    /** Written by the renewing thread, and read by any thread. */
    private volatile Subject subject;

    private JaasLogin(JaasSection section, Subject subject) {
        this.section = section;
        this.subject = subject;
    }

    /** Runs the login modules, which may contact a KDC. The exception's message names the section, the file and the reason. */
    public static JaasLogin open(JaasSection section) throws LoginException {
        return new JaasLogin(section, login(section));
    }

    /**
     * Like {@link #open}, but for the server side. If the keytab lacks the principal's key, this method notifies {@code missingKey} instead
     * of throwing. Java reads the keytab again for each incoming authentication, so an operator can add the key later.
     */
    public static JaasLogin openToAccept(JaasSection section, Consumer<String> missingKey) throws LoginException {
        Subject subject = runModules(section);
        if (hasOnlyEmptyKeytabs(subject)) {
            missingKey.accept(section.missingKey());
        }
        return new JaasLogin(section, subject);
    }

    private static Subject login(JaasSection section) throws LoginException {
        Subject subject = runModules(section);
        if (hasOnlyEmptyKeytabs(subject)) {
            throw loginFailure(section, section.missingKey());
        }
        return subject;
    }

    private static Subject runModules(JaasSection section) throws LoginException {
        Subject subject = new Subject();
        try {
            new LoginContext(section.name(), subject, null, section.configuration()).login();
        } catch (LoginException | SecurityException refused) {
            String why = String.valueOf(refused.getMessage());
            throw loginFailure(section, NEEDS_PROMPT.matcher(why).lookingAt() ? section.missingKey() : why);
        }
        return subject;
    }

    private static LoginException loginFailure(JaasSection section, String why) {
        return new LoginException("JAAS login failed for " + section.where() + ": " + why);
    }

    /**
     * True if the only credentials are keytabs without the principal's key. With {@code isInitiator=false}, Java would not read the keytab
     * until the first client connects.
     */
    private static boolean hasOnlyEmptyKeytabs(Subject subject) {
        Set<Object> secrets = subject.getPrivateCredentials();
        return !secrets.isEmpty()
                && secrets.stream()
                        .allMatch(secret -> secret instanceof KeyTab keytab
                                && keytab.getPrincipal() != null
                                && keytab.getKeys(keytab.getPrincipal()).length == 0);
    }

    public JaasSection section() {
        return section;
    }

    /** Returns the Kerberos principal, {@code name/host@REALM}, or null for password authentication. */
    public String principal() {
        return subject.getPrincipals(KerberosPrincipal.class).stream()
                .map(Principal::getName)
                .findFirst()
                .orElse(null);
    }

    public boolean isKerberos() {
        return principal() != null;
    }

    /** Returns the user name for password authentication, or null if the section has none. */
    String user() {
        return first(subject.getPublicCredentials(String.class));
    }

    /** Returns the password, or null if the section has none. */
    String password() {
        return first(subject.getPrivateCredentials(String.class));
    }

    private static String first(Iterable<String> credentials) {
        var iterator = credentials.iterator();
        return iterator.hasNext() ? iterator.next() : null;
    }

    /** Runs the action as the authenticated subject. */
    public <T> T as(Callable<T> action) throws SaslException {
        try {
            return Subject.callAs(subject, action);
        } catch (CompletionException failed) {
            throw switch (failed.getCause()) {
                case SaslException known -> known;
                case RuntimeException unchecked -> throw unchecked;
                case Throwable other -> new SaslException(other.getMessage(), other);
            };
        }
    }

    /** Returns the wall-clock time in ms at which the ticket should be renewed, or {@link Long#MAX_VALUE} if there is no ticket. */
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

    /** Returns the ticket-granting ticket, or null if there is none. */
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
     * Obtains a new ticket from the keytab, or from the ticket cache if that has a newer ticket. Otherwise renews the current ticket. If
     * that fails too, throws and keeps the current ticket.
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
