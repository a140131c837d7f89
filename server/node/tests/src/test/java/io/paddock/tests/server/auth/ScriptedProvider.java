package io.paddock.tests.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.paddock.server.auth.provider.AuthProvider;
import io.paddock.server.auth.provider.AuthRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** A provider that does what the credentials say. Other credentials are the IDs, separated by commas. */
public final class ScriptedProvider implements AuthProvider {

    private static final Map<String, Gate> GATES = new ConcurrentHashMap<>();

    /** Blocks the calls with its credentials until it is closed, even if they are interrupted. They then get the ID {@code late}. */
    public static final class Gate implements AutoCloseable {
        private final String credentials = UUID.randomUUID().toString();
        private final Semaphore entered = new Semaphore(0);
        private final Semaphore open = new Semaphore(0);

        public Gate() {
            GATES.put(credentials, this);
        }

        public String credentials() {
            return credentials;
        }

        public void awaitCalls(int count) throws InterruptedException {
            if (!entered.tryAcquire(count, 60, SECONDS)) {
                throw new AssertionError("The provider did not get " + count + " calls");
            }
        }

        public void open() {
            open.release(1 << 20);
        }

        @Override
        public void close() {
            open();
        }
    }

    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private String scheme;

    @Override
    public void start(Map<String, String> options) throws IOException {
        if (options.containsKey("failure")) {
            throw new IOException(options.get("failure"));
        }
        scheme = options.getOrDefault("scheme", "scripted");
    }

    @Override
    public String scheme() {
        return scheme;
    }

    @Override
    public List<String> authenticate(AuthRequest request) throws IOException {
        String credentials = new String(request.credentials(), UTF_8);
        Gate gate = GATES.get(credentials);
        if (gate != null) {
            gate.entered.release();
            gate.open.acquireUninterruptibly();
            return List.of("late");
        }
        if (credentials.startsWith("down-once") && seen.add(credentials)) {
            throw new IOException("the directory is down");
        }
        return switch (credentials) {
            case "" -> List.of();
            case "null" -> null;
            case "bug" -> throw new IllegalStateException("a bug");
            case "error" -> throw new NoClassDefFoundError("a/Library");
            case "down" -> throw new IOException("the directory is down");
            case "address" -> List.of(request.address().getHostAddress());
            case "certificate" ->
                request.certificates().stream()
                        .limit(1)
                        .map(own -> own.getSubjectX500Principal().getName())
                        .toList();
            default -> List.of(credentials.split(",", -1));
        };
    }
}
