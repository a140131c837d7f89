package io.paddock.transcript;

import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.txn.WriteRequest;
import java.util.Map;
import java.util.TreeMap;

/** The clients of a transcript by name, with their sessions on this server or on another server. */
final class Clients {

    static final class Client {
        private final String name;
        private long sessionId;
        private Connection connection;
        private int cxid;

        private Client(String name, long sessionId) {
            this.name = name;
            this.sessionId = sessionId;
        }

        String name() {
            return name;
        }

        long sessionId() {
            return sessionId;
        }

        /** Of its last request. */
        int cxid() {
            return cxid;
        }

        int nextCxid() {
            return ++cxid;
        }

        Connection connection() {
            return connection;
        }

        Connection connect() {
            connection = new Connection(name);
            return connection;
        }
    }

    /** Compared by identity. */
    static final class Connection implements ClientConnection {
        private final String name;

        private Connection(String name) {
            this.name = name;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    record Request(String client, String what) implements WriteRequest.Origin {}

    private final Map<String, Client> byName = new TreeMap<>();
    /** Whose session gets the next new id. */
    private Client opening;

    Client named(String name) {
        return byName.computeIfAbsent(name, unknown -> new Client(unknown, byName.size() + 1));
    }

    Client opening(String name) {
        opening = named(name);
        return opening;
    }

    /** The name of who has this session: a server that opens one gives it an id of its own choice. */
    String nameOf(long sessionId) {
        for (Client client : byName.values()) {
            if (client.sessionId == sessionId) {
                return client.name;
            }
        }
        if (opening == null) {
            return "0x" + Long.toHexString(sessionId);
        }
        opening.sessionId = sessionId;
        return opening.name;
    }
}
