package io.paddock.server.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.paddock.common.Acl;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.storage.recovery.Fixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each snapshot of the fixtures by itself: how many znodes it has, and how it ends. */
public class FixtureFilesTest {

    private static final FileDisk DISK = new FileDisk();

    public record Named(Fixture fixture, String file, JsonNode facts) {
        public Path path() {
            return fixture.file(file);
        }

        @Override
        public String toString() {
            return fixture + "/" + file;
        }
    }

    static Stream<Named> snapshots() {
        return files("snapshot")
                .filter(named -> !named.facts.path("header").isMissingNode()
                        || !named.facts.path("invalid").isMissingNode());
    }

    public static Stream<Named> files(String kind) {
        return Fixture.stream()
                .flatMap(fixture -> fixture.manifest().get("files").properties().stream()
                        .filter(file -> FileName.of(
                                        Path.of(file.getKey()).getFileName().toString())
                                .names(kind))
                        .map(file -> new Named(fixture, file.getKey(), file.getValue())));
    }

    @ParameterizedTest
    @MethodSource("snapshots")
    void aSnapshotHasTheContentThatTheManifestTells(Named named) throws IOException {
        FileName name = FileName.of(named.path().getFileName().toString());
        SnapshotFile snapshot = new SnapshotFile(named.path(), name.zxid(), Compression.of(name.last()));
        if (!named.facts.path("invalid").isMissingNode()) {
            assertThatThrownBy(() -> SnapshotReader.check(DISK, snapshot)).isInstanceOf(IOException.class);
            return;
        }
        assertThat(snapshot.looksComplete(DISK)).isTrue();
        int[] counts = new int[2];
        SnapshotSink counting = new SnapshotSink() {
            @Override
            public void session(long id, int timeoutMs) {
                counts[0]++;
            }

            @Override
            public void node(
                    byte[] bytes, int path, int pathLength, int data, int dataLength, List<Acl> acl, int stat) {
                counts[1]++;
            }
        };
        SnapshotReader.Trailer trailer = SnapshotReader.pass(snapshot.open(DISK), counting);
        assertThat(counts[0]).isEqualTo(named.facts.get("sessions").asInt());
        assertThat(counts[1]).isEqualTo(named.facts.get("nodes").asInt());
        JsonNode digest = named.facts.path("digest");
        if (digest.has("zxid")) {
            assertThat(Map.of("zxid", trailer.digestZxid(), "value", trailer.digest()))
                    .isEqualTo(
                            Map.of("zxid", Fixture.hex(digest.get("zxid")), "value", Fixture.hex(digest.get("value"))));
        } else {
            assertThat(trailer.digestVersion()).isZero();
        }
        JsonNode last = named.facts.path("lastProcessedZxid");
        assertThat(trailer.lastProcessedZxid())
                .isEqualTo(last.isMissingNode() || last.isNull() ? -1 : Fixture.hex(last));
    }
}
