package io.paddock.server.runtime.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.policy.Policy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicyFileTest {
    private static final String TEXT =
            "mode enforce\r\ngrant /caf\u00e9/end world:anyone rw\r\nnetwork 127.0.0.1/32\r\nend";
    private static final AccessRules SCHEMES = new AccessRules(AuthOptions.DEFAULT);

    private final Path file;

    PolicyFileTest(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("access.policy"), TEXT);
    }

    @Test
    void eachEncodingReadsTheSameAndIsHalfWrittenIfCutAtAnyByte() throws IOException {
        String fingerprint = PolicyFile.read(file, SCHEMES).fingerprint();
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            for (String mark : charset.equals(StandardCharsets.UTF_8) ? List.of("", "\ufeff") : List.of("\ufeff")) {
                Files.delete(file);
                Files.createFile(file);
                for (byte next : (mark + TEXT).getBytes(charset)) {
                    assertThatThrownBy(() -> PolicyFile.read(file, SCHEMES)).hasMessageContaining("half-written");
                    Files.write(file, new byte[] {next}, StandardOpenOption.APPEND);
                }
                assertThat(PolicyFile.read(file, SCHEMES).fingerprint()).isEqualTo(fingerprint);
            }
        }
    }

    @Test
    void anotherEncodingMattersOnlyOutsideComments() throws IOException {
        Files.writeString(file, "# Ren\u00e9\n" + TEXT, StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> new PolicyFile(file, SCHEMES))
                .hasMessageContainingAll(file.toString(), "line 3", "save the file as UTF-8");
    }

    @Test
    void anUnusableFileKeepsThePreviousPolicyUntilItIsRepaired() throws IOException {
        PolicyFile live = new PolicyFile(file, SCHEMES);
        Policy first = live.state().policy();
        for (String text : Arrays.asList("", "mode audit\n", "mode off\nend", null)) {
            Files.delete(file);
            if (text != null) {
                Files.writeString(file, text);
            }
            live.refresh();
            live.refresh();
            assertThat(live.state().policy()).isSameAs(first);
            assertThat(live.state().error()).isNotNull();
        }

        Files.writeString(file, "mode audit\nend");
        live.refresh();
        assertThat(live.state().policy()).as("the file may still be changing").isSameAs(first);
        live.refresh();
        assertThat(live.state().policy().isEnforced()).isFalse();
        assertThat(live.state().error()).isNull();
    }

    @Test
    void anOversizedFileIsRefused() throws IOException {
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(32 << 20);
        }
        assertThatThrownBy(() -> PolicyFile.read(file, SCHEMES))
                .hasMessageContainingAll(file.toString(), "it is larger than");
    }
}
