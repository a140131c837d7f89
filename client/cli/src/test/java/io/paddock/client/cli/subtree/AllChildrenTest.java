package io.paddock.client.cli.subtree;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.ChildPage;
import io.paddock.client.Client;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

class AllChildrenTest {

    @Test
    void aChildThatIsCreatedAgainBetweenPagesAppearsOnce() throws Exception {
        ChildPage last = new ChildPage(List.of("c", "a"), null, null);
        ChildPage first = new ChildPage(List.of("a", "b"), null, () -> completedFuture(last));
        Client client = (Client) Proxy.newProxyInstance(
                Client.class.getClassLoader(),
                new Class<?>[] {Client.class},
                (proxy, method, arguments) -> method.getName().equals("getChildPage")
                        ? completedFuture(first)
                        : InvocationHandler.invokeDefault(proxy, method, arguments));

        assertThat(AllChildren.of(client, "/p").names()).containsExactly("a", "b", "c");
    }
}
