package io.paddock.tests.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.common.Acl;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A create sends its missing parents together with the znode, with both servers. */
@Tag("long")
class MissingParentsTest extends ClientSuite {

    private final String top = "/" + UUID.randomUUID();

    @Test
    void theZnodeFollowsItsParentsWithoutWaitingAndNoExistingAncestorIsTouched() throws Exception {
        client().create(NewNode.persistent(top));
        List<String> log = new CopyOnWriteArrayList<>();
        BlockingClient logged = opened(builder().requestListener((operation, path) -> {
                    log.add(path.substring(top.length()));
                    return failure -> log.add(failure == null ? "created" : "refused");
                }))
                .blocking();
        logged.create(NewNode.persistent(top + "/a/b/c").withParents());
        assertThat(String.join(" ", log))
                .isEqualTo("/a/b/c refused /a/b /a/b/c refused refused /a /a/b /a/b/c created created created");
    }

    @Test
    void anyNumberOfParentsIsCreatedWithinAnyLimitOfOutstandingRequests() throws Exception {
        for (int outstandingMax : List.of(1, 2, 3, 1_000)) {
            BlockingClient limited =
                    opened(builder().outstandingMax(outstandingMax)).blocking();
            for (int parents = 1; parents <= 12; parents++) {
                String path = top + "-" + outstandingMax + "-" + parents + "/n".repeat(parents);
                limited.create(NewNode.persistent(path).data("leaf").withParents());
                assertThat(limited.getData(path).text()).isEqualTo("leaf");
            }
        }
    }

    @Test
    void theRefusalOfAParentIsReportedWithThatParentsPath() throws Exception {
        BlockingClient client = client();
        client.create(
                NewNode.persistent(top).acl(AccessList.empty().anyone(Acl.READ).toList()));
        assertThatThrownBy(
                        () -> client.create(NewNode.persistent(top + "/a/b/c").withParents()))
                .isInstanceOfSatisfying(
                        RefusedException.NoAuth.class,
                        refusal -> assertThat(refusal.path()).isEqualTo(top + "/a"));
        assertThat(client.getChildren(top).names()).isEmpty();
    }
}
