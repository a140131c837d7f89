package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The paths are separated by commas, and the root's path is empty. */
class PreOrderCheckTest {

    private static void check(String paths) {
        PreOrderCheck check = new PreOrderCheck();
        for (String path : paths.split(",", -1)) {
            byte[] bytes = ("--" + path).getBytes(StandardCharsets.UTF_8);
            check.node(bytes, 2, path.length(), 0, -1, Acl.OPEN, 0);
        }
        check.endOfNodes();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",/a,/a/b,/a/b/c,/a/d,/ab,/ab/c"})
    void acceptsATree(String paths) {
        assertThatCode(() -> check(paths)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a", ",/a/b", ",/ab,/a/c", ",/a,/a", ",/a,", ",a"})
    void rejectsAMissingRootOrParentAndARepetition(String paths) {
        assertThatThrownBy(() -> check(paths)).isInstanceOf(IllegalArgumentException.class);
    }
}
