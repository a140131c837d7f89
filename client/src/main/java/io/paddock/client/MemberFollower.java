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
    /** Null until it begins. */
    private volatile Client client;

    private volatile Consumer<String> wanted;
    /** Whether a change would be heard. */
    private volatile boolean watches;

    private String servers = "";

    MemberFollower(boolean tls) {
        this.tls = tls;
    }

    /** @param members told where to try first from now on */
    Client follow(Client opened, Consumer<String> members) {
        wanted = members;
        client = opened;
        read();
        return opened;
    }

    @Override
    public void onSession(SessionState state) {
        if (state.isConnected() && client != null && !watches) {
            read();
        }
    }

    @Override
    public void onEvent(WatchEvent event) {
        watches = false;
        if (event.kind() != WatchEvent.Kind.WATCH_ENDED) { // Else it reads again when there is a new session.
            read();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // It has looked at both ends of it.
    private void read() {
        watches = true;
        client.getConfig(this).whenComplete((config, failure) -> {
            if (failure == null) {
                take(config.text());
            } else {
                watches = false;
            }
        });
    }

    private void take(String members) {
        String now = clientAddresses(members, tls);
        if (!now.isEmpty() && !now.equals(servers)) {
            servers = now;
            wanted.accept(now);
        }
    }

    /** Empty if there are none, or if not all members say it. */
    static String clientAddresses(String members, boolean tls) {
        List<String> addresses = new ArrayList<>();
        for (String line :
                members.lines().filter(each -> each.startsWith(MEMBER)).toList()) {
            String[] parts = line.substring(line.indexOf('=') + 1).split(";", -1);
            int part = tls ? 2 : 1;
            if (parts.length <= part || parts[part].isBlank()) {
                return "";
            }
            addresses.add(reachable(parts[part].strip(), parts[0].strip()));
        }
        return String.join(",", addresses);
    }

    /** Who listens everywhere is found where the other members find it. */
    private static String reachable(String clients, String member) {
        int colon = clients.lastIndexOf(':');
        String host = colon < 0 ? "0.0.0.0" : clients.substring(0, colon);
        boolean everywhere = host.equals("0.0.0.0") || host.equals("[0:0:0:0:0:0:0:0]") || host.equals("[::]");
        String first = member.startsWith("[")
                ? member.substring(0, member.indexOf(']') + 1)
                : member.substring(0, member.indexOf(':'));
        return everywhere ? first + ":" + clients.substring(colon + 1) : clients;
    }
}
