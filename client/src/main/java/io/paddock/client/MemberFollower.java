package io.paddock.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps a client's server list in sync with the ensemble's membership. It reads the membership whenever that may have
 * changed. If any member has no client address, the list stays unchanged.
 *
 * <p>Its callbacks run one at a time on the client's callback executor.
 */
final class MemberFollower implements SessionListener, Watcher {

    private static final String MEMBER = "server.";

    private final boolean tls;
    /** Null until {@link #follow} is called. */
    private volatile Client client;

    private volatile Consumer<String> serverListConsumer;
    /** True while the watch on the configuration is set, or the request that sets it is in flight. */
    private volatile boolean watchSet;

    private String servers = "";

    MemberFollower(boolean tls) {
        this.tls = tls;
    }

    /**
     * Starts to track the membership, and returns the client.
     *
     * @param members receives each new list of servers that the client should try first
     */
    Client follow(Client opened, Consumer<String> members) {
        serverListConsumer = members;
        client = opened;
        read();
        return opened;
    }

    @Override
    public void onSession(SessionState state) {
        if (state.isConnected() && client != null && !watchSet) {
            read();
        }
    }

    @Override
    public void onEvent(WatchEvent event) {
        watchSet = false;
        // After WATCH_ENDED, onSession reads the membership when the next session connects.
        if (event.kind() != WatchEvent.Kind.WATCH_ENDED) {
            read();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles success and failure.
    private void read() {
        watchSet = true;
        client.getConfig(this).whenComplete((config, failure) -> {
            if (failure == null) {
                onConfig(config.text());
            } else {
                watchSet = false;
            }
        });
    }

    private void onConfig(String members) {
        String newServers = clientAddresses(members, tls);
        if (!newServers.isEmpty() && !newServers.equals(servers)) {
            servers = newServers;
            serverListConsumer.accept(newServers);
        }
    }

    /**
     * Returns the members' client addresses, separated by commas. The result is empty if there are no members, or if any member has no
     * client address.
     */
    static String clientAddresses(String members, boolean tls) {
        List<String> addresses = new ArrayList<>();
        for (String line :
                members.lines().filter(each -> each.startsWith(MEMBER)).toList()) {
            String[] parts = line.substring(line.indexOf('=') + 1).split(";", -1);
            int part = tls ? 2 : 1;
            if (parts.length <= part || parts[part].isBlank()) {
                return "";
            }
            addresses.add(reachableAddress(parts[part].strip(), parts[0].strip()));
        }
        return String.join(",", addresses);
    }

    /** Replaces a wildcard client address with the host of the member's quorum address. */
    private static String reachableAddress(String clientAddress, String member) {
        int colon = clientAddress.lastIndexOf(':');
        String host = colon < 0 ? "0.0.0.0" : clientAddress.substring(0, colon);
        boolean isWildcard = host.equals("0.0.0.0") || host.equals("[0:0:0:0:0:0:0:0]") || host.equals("[::]");
        String quorumHost = member.startsWith("[")
                ? member.substring(0, member.indexOf(']') + 1)
                : member.substring(0, member.indexOf(':'));
        return isWildcard ? quorumHost + ":" + clientAddress.substring(colon + 1) : clientAddress;
    }
}
