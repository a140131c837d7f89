package io.paddock.server.command.servers;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.PeerFacts;
import io.paddock.server.ensemble.Ensemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The servers of an ensemble at one moment. Immutable.
 *
 * @param list by server ID; named servers that are not known as members come last
 * @param ensemble null for a standalone server, or if no server has revealed the membership
 */
public record Members(List<Member> list, Ensemble ensemble, ClientSettings settings) {

    private static final Pattern COMMAND_PATH = Pattern.compile("(?m)^Command path: ((?:/[\\w./~-]*+)?)$");

    /** Either the value or the failure is null. */
    public record Result<T>(Member member, T value, IOException failure) {}

    /** Queries the AdminServers of all members at the same time. */
    public <T> List<Result<T>> askAll(Parallel.Query<AdminClient, T> query) throws InterruptedException {
        return Parallel.map(
                list,
                AdminClient.RESPONSE_LIMIT,
                member -> new Result<>(member, query.ask(admin(member)), null),
                (member, failure) -> new Result<>(member, null, failure));
    }

    /** Never guesses a port, because the requests carry credentials. The exception says why the AdminServer is out of reach. */
    public AdminClient admin(Member member) throws IOException {
        if (member.url() != null) {
            return new AdminClient(member.url(), settings, false);
        } else if (member.status() == null) {
            throw new IOException("The client port of " + member.name() + " is unknown. Add its address to --server.");
        } else if (!member.isRunning()) {
            throw new IOException(member.status().problem());
        }
        PeerFacts facts = PeerFacts.parse(member.peer());
        if (facts.admin() == null) {
            throw new IOException("The AdminServer of " + member.name()
                    + (facts.release() == null
                            ? " is unknown, because the server runs ZooKeeper or an earlier release."
                            : " is not running. Check admin.enableServer and the server's log."));
        }
        String host = member.address().host();
        boolean isLocal = isThisMachine(host);
        if (facts.admin().loopbackOnly() && !isLocal) {
            throw new IOException("The AdminServer of " + member.name() + " listens only on the loopback address of "
                    + host + ". Run the command there, or set admin.serverAddress.");
        }
        boolean viaLoopback =
                facts.admin().loopbackOnly() && !InetAddress.getByName(host).isLoopbackAddress();
        Server admin =
                new Server(viaLoopback ? "localhost" : host, facts.admin().port());
        Matcher path = COMMAND_PATH.matcher(member.peer());
        URI url = URI.create((facts.admin().https() ? "https://" : "http://")
                + admin
                + (path.find() ? path.group(1) : AdminClient.DEFAULT_PATH));
        return new AdminClient(url, settings, isLocal);
    }

    private static boolean isThisMachine(String host) throws IOException {
        InetAddress address = InetAddress.getByName(host);
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || NetworkInterface.getByInetAddress(address) != null;
    }
}
