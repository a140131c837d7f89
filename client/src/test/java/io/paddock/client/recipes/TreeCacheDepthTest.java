package io.paddock.client.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class TreeCacheDepthTest {

    private final FakeService service = new FakeService();
    private final FakeClient reader = service.open();
    private final Client writer = service.open().client();

    private void create(String... paths) {
        for (String path : paths) {
            writer.create(NewNode.persistent(path)).join();
        }
    }

    @ParameterizedTest(name = "{0} to depth {1}")
    @CsvSource({"/, 0, /", "/, 1, / /a", "/, 2, / /a /a/b", "/a, 0, /a", "/a, 1, /a /a/b", "/a, 9, /a /a/b /a/b/c"})
    void theFirstLoadEndsAtTheDepth(String root, int depth, String expected) {
        create("/a", "/a/b", "/a/b/c");

        try (TreeCache cache =
                TreeCache.follow(reader.client(), root, depth).ready().join()) {
            assertThat(cache.snapshot().nodes()).containsOnlyKeys(expected.split(" ", -1));
        }
    }

    @Test
    void deeperChangesAreNeitherReadNorReported() {
        create("/a", "/a/b");
        List<String> reported = new ArrayList<>();
        TreeCache.Listener listener = (now, changes) -> changes.forEach(change -> reported.add(change.path()));

        try (TreeCache cache =
                TreeCache.follow(reader.client(), "/a", 1, listener).ready().join()) {
            List<String> requests = reader.requests();
            create("/a/b/c");
            assertThat(reader.requests()).isEqualTo(requests);

            create("/a/d");
            assertThat(reported).containsExactly("/a", "/a/b", "/a/d");
            assertThat(cache.snapshot().children("/a/b")).isEmpty();
        }
    }

    @Test
    void groupsAndServicesDoNotReadBelowTheirMembers() {
        create("/group", "/group/member", "/group/member/state");

        GroupMembership.follow(reader.client(), "/group").ready().join().close();
        new ServiceDiscovery(reader.client(), "/")
                .follow("group", Balancer.random())
                .ready()
                .join()
                .close();

        assertThat(reader.requests()).contains("getChildren /group").doesNotContain("getChildren /group/member");
    }

    @Test
    void aNegativeDepthIsRejected() {
        assertThatThrownBy(() -> TreeCache.follow(reader.client(), "/a", -1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("-1");
    }
}
