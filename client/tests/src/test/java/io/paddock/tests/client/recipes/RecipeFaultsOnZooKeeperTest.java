package io.paddock.tests.client.recipes;

import io.paddock.tests.client.ServerKind;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("extended")
class RecipeFaultsOnZooKeeperTest extends RecipeFaultsTest {

    public static List<ServerKind> kinds() {
        return List.of(ServerKind.APACHE);
    }
}
