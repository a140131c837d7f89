package io.paddock.server.runtime.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnsembleRehearsalTest {

    @Test
    void leavesTheDefaultAdminPortToTheRealServer(@TempDir Path folder) throws IOException {
        List<Integer> ports = EnsembleRehearsal.configure(folder).stream()
                .map(config -> config.admin().httpPort())
                .toList();

        assertThat(ports).containsExactly(0, 0, 0);
    }
}
