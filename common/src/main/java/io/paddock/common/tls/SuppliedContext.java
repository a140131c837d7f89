package io.paddock.common.tls;

import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSessionContext;

/**
 * Creates the {@code SSLContext} through the class that {@code context.supplier.class} names.
 *
 * <p>Paddock cannot invalidate the session tickets of such a context by replacing it, because the supplier may return the same instance each
 * time. The context is therefore created without stateless tickets. Java then keeps the sessions in its cache, from which a server can
 * remove them. The session timeout alone is not enough: with TLS 1.3, each resumption restarts it.
 */
final class SuppliedContext {

    /** Java reads this property once for each context, when it creates the context. There is no API for it. */
    private static final String STATELESS_TICKETS = "jdk.tls.server.enableSessionTicketExtension";

    private SuppliedContext() {}

    /** Returns a context whose session timeout is at most {@code resumable}. */
    static synchronized SSLContext create(TlsSettings settings, Duration resumable) throws TlsProblem {
        String name = settings.supplierClass();
        String before = System.setProperty(STATELESS_TICKETS, "false");
        try {
            Object supplier = Class.forName(name).getConstructor().newInstance();
            SSLContext context =
                    (SSLContext) Objects.requireNonNull(((Supplier<?>) supplier).get(), "it returned null");
            limit(context.getServerSessionContext(), resumable);
            limit(context.getClientSessionContext(), resumable);
            return context;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) { // The supplier may throw anything.
            Throwable reason = e instanceof InvocationTargetException ? e.getCause() : e;
            throw new TlsProblem(
                    settings.prefix() + "context.supplier.class",
                    "The class " + name + " supplies no TLS context: " + reason,
                    "a java.util.function.Supplier<SSLContext> in lib, with a public constructor without parameters");
        } finally {
            if (before == null) {
                System.clearProperty(STATELESS_TICKETS);
            } else {
                System.setProperty(STATELESS_TICKETS, before);
            }
        }
    }

    private static void limit(SSLSessionContext sessions, Duration resumable) {
        // A timeout of 0 means no limit.
        if (sessions != null
                && (sessions.getSessionTimeout() == 0 || sessions.getSessionTimeout() > resumable.toSeconds())) {
            sessions.setSessionTimeout((int) resumable.toSeconds());
        }
    }
}
