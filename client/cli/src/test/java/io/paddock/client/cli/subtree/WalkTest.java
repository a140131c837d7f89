package io.paddock.client.cli.subtree;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.paddock.client.Children;
import io.paddock.client.Client;
import io.paddock.common.Stat;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The root has the children 0, 1 and 2. Each of them has {@link #grandchildren} leaves. */
class WalkTest {

    private final List<String> events = new ArrayList<>();
    private int grandchildren;

    @Test
    void shortListingsAreReadAhead() throws Exception {
        grandchildren = 999;
        visitFolders(Walk.ofChildren(client()));
        assertThat(events).containsExactly("list /", "/", "list /0", "list /1", "list /2", "/0", "/1", "/2");
    }

    @Test
    void longListingsAreNotReadAhead() throws Exception {
        grandchildren = 1_000;
        visitFolders(Walk.ofChildren(client()));
        assertThat(events).containsExactly("list /", "/", "list /0", "/0", "list /1", "/1", "list /2", "/2");
    }

    @Test
    void leavesAreNotListed() throws Exception {
        visitFolders(Walk.ofChildren(client()));
        assertThat(events).containsExactly("list /", "/", "/0", "/1", "/2");
    }

    @Test
    void znodesAtTheDepthLimitAreNotListed() throws Exception {
        grandchildren = 1_000;
        visitFolders(Walk.ofChildren(client(), 1));
        assertThat(events).containsExactly("list /", "/", "/0", "/1", "/2");
    }

    /** Each request carries a path, so the total length of the paths is the size of the job. */
    @Test
    void aChainCostsMemoryInProportionToItsPaths() throws Exception {
        grandchildren = 1;
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        AtomicLong pathChars = new AtomicLong();
        long before = threads.getCurrentThreadAllocatedBytes();
        Walk.ofChildren(client(), 3_000).run("/0", (step, children) -> {
            pathChars.addAndGet(step.path().length());
            return true;
        });
        assertThat(pathChars).hasValue(3_001L * 3_002);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(30 * pathChars.get());
    }

    private void visitFolders(Walk<Children> walk) throws Exception {
        walk.run("/", (step, children) -> {
            events.add(step.path());
            return step.parent() == null;
        });
    }

    private Stat stat(String path) {
        return new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, path.equals("/") ? 3 : grandchildren, 0);
    }

    private Children list(String path) {
        events.add("list " + path);
        Stat stat = stat(path);
        return new Children(
                IntStream.range(0, stat.numChildren())
                        .mapToObj(Integer::toString)
                        .toList(),
                stat);
    }

    private Client client() {
        return (Client) Proxy.newProxyInstance(
                Client.class.getClassLoader(),
                new Class<?>[] {Client.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "exists" -> completedFuture(Optional.of(stat((String) arguments[0])));
                    case "getChildren" -> completedFuture(list((String) arguments[0]));
                    default -> InvocationHandler.invokeDefault(proxy, method, arguments);
                });
    }
}
