package io.paddock.server.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Path;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EphemeralsByPrefixTest {

    private static final long SESSION = 7;

    @Test
    void everyShortPrefixFindsThePathsWhoseTextsBeginWithIt() {
        Tree tree = new Tree(1);
        List.of("/a", "/a/a", "/ab", "/a/ab").forEach(path -> tree.create(Path.of(path), null, null, 0, -1, 1, 1));
        List<String> owned = List.of("/b", "/aa", "/a/b", "/ab/a", "/a/a/a", "/a/ab/b", "/a/\u00e4b", "/\u00e4");
        owned.forEach(path -> tree.create(Path.of(path), null, null, SESSION, -1, 2, 1));

        List<String> prefixes = new ArrayList<>(List.of(""));
        for (int i = 0; prefixes.get(i).length() < 7; i++) {
            for (String next : List.of("/", "a", "b", "\u00e4")) {
                prefixes.add(prefixes.get(i) + next);
            }
        }
        for (String prefix : prefixes) {
            assertThat(tree.ephemeralsBeginning(SESSION, prefix.getBytes(StandardCharsets.UTF_8)))
                    .map(Path::toString)
                    .as(prefix)
                    .isEqualTo(owned.stream()
                            .filter(path -> path.startsWith(prefix))
                            .toList());
        }
    }
}
