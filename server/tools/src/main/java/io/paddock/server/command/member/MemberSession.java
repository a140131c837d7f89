package io.paddock.server.command.member;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.ClientException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.Reconfiguration;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.ensemble.RefusedChange;
import io.paddock.common.ErrorCode;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.remote.ClientSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A session that reads and changes the membership. */
record MemberSession(Client client, boolean hasPassword) implements AutoCloseable {

    static final Duration REACHED_WITHIN = Duration.ofSeconds(20);

    /** A member that has just come may not have caught up when the leader looks. */
    private static final Duration CAUGHT_UP_WITHIN = Duration.ofMinutes(1);

    /** The ensemble has refused a change, and no earlier attempt can have succeeded. */
    static final class NotChanged extends IOException {

        NotChanged(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** A request that is safe to repeat. */
    interface Request<T> {
        T send(BlockingClient server) throws InterruptedException;
    }

    /** The timeouts outlast the election that a change may cause. */
    static MemberSession open(ClientBuilder builder, ClientSettings settings) {
        return new MemberSession(
                builder.sessionTimeout(Duration.ofSeconds(30))
                        .connectionWait(REACHED_WITHIN)
                        .open(),
                settings.hasPassword());
    }

    /** Uses TLS and SASL, but not {@code ZOO_AUTH}. A JAAS file may be meant for other programs, so a refused SASL authentication is left out. */
    static MemberSession open(String servers, ClientSettings settings, Terminal terminal)
            throws IOException, InterruptedException {
        String warning = "Continuing without SASL authentication at " + servers + ": ";
        MemberSession session = open(
                new ClientSettings(settings.properties(), "", settings.wantsTls())
                        .builder(servers, why -> terminal.note(warning + why)),
                settings);
        String why = settings.usesSasl() ? session.whyNotServed() : null;
        if (why == null || !session.client.isEnded()) {
            return session;
        }
        session.close();
        terminal.note(warning + why);
        return open(servers, settings.with("zookeeper.sasl.client", false), terminal);
    }

    /** Waits for the session. Returns why there is none, as a clause, or null. */
    String whyNotServed() throws InterruptedException {
        try {
            client.blocking().exists("/");
            return null;
        } catch (ClientException e) {
            return client.session().isPresent() && !client.isEnded() ? null : e.reason();
        }
    }

    /** Retries, because a server closes its connections when its role changes. */
    <T> T retrying(Request<T> request) throws InterruptedException {
        while (true) {
            try {
                return request.send(client.blocking());
            } catch (MayHaveHappenedException lost) {
                client.blocking().awaitConnected(REACHED_WITHIN);
            }
        }
    }

    String configuration() throws InterruptedException {
        return retrying(BlockingClient::getConfig).text();
    }

    /** Returns null for a standalone server. */
    Ensemble members() throws InterruptedException {
        return StatusParser.membership(configuration());
    }

    void change(List<Peer> joining, List<Long> leaving) throws IOException, InterruptedException {
        change(Reconfiguration.incremental(
                joining.stream().map(MemberLines::line).toList(),
                leaving.stream().map(String::valueOf).toList()));
    }

    /** The caller must check the result of a change with a version, because a repeated attempt cannot tell who has raised the version. */
    void change(Reconfiguration change) throws IOException, InterruptedException {
        BlockingClient server = client.blocking();
        long endNanos = System.nanoTime() + CAUGHT_UP_WITHIN.toNanos();
        boolean mayHaveChanged = false;
        while (true) {
            try {
                server.reconfig(change);
                return;
            } catch (MayHaveHappenedException lost) {
                mayHaveChanged = true;
                server.awaitConnected(REACHED_WITHIN); // Once more does no harm: the members are then what they are.
            } catch (RefusedException e) {
                if (mayHaveChanged && e.is(ErrorCode.BAD_VERSION)) {
                    return;
                }
                boolean late = e.is(ErrorCode.NEW_CONFIG_NO_QUORUM) || e.is(ErrorCode.RECONFIG_IN_PROGRESS);
                if (!late || System.nanoTime() - endNanos > 0) {
                    String reason = reasonOf(e, server, change);
                    throw mayHaveChanged ? new IOException(reason, e) : new NotChanged(reason, e);
                }
                configuration(); // At its pace.
            }
        }
    }

    private String reasonOf(RefusedException refusal, BlockingClient server, Reconfiguration change)
            throws InterruptedException {
        if (refusal.is(ErrorCode.NO_AUTH)) {
            return MemberCredentials.permissionDenied(hasPassword);
        } else if (refusal.is(ErrorCode.RECONFIG_DISABLED)) {
            return "dynamic reconfiguration is disabled. Set reconfigEnabled=true on all members, and restart them one at a time";
        } else if (refusal.is(ErrorCode.NEW_CONFIG_NO_QUORUM)) {
            return "too few of the new voters are in sync with the leader. paddock status shows which to start";
        } else if (refusal.is(ErrorCode.BAD_ARGUMENTS)) {
            return "the ensemble refused the change. " + RefusedChange.why(server, change);
        }
        return "the ensemble refused the change: " + refusal.getMessage() + ". The leader's log says why";
    }

    @Override
    public void close() {
        client.close();
    }
}
