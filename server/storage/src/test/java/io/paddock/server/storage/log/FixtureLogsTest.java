package io.paddock.server.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.recovery.Fixture;
import io.paddock.server.storage.snapshot.FixtureFilesTest;
import io.paddock.server.storage.snapshot.FixtureFilesTest.Named;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads each fixture log separately, and checks its number of records and how it ends. */
class FixtureLogsTest {

    private static final FileDisk DISK = new FileDisk();

    static Stream<Named> logs() {
        return FixtureFilesTest.files("log");
    }

    @ParameterizedTest
    @MethodSource("logs")
    void aLogHasTheRecordsAndTheEndThatTheManifestLists(Named named) throws IOException {
        LogFile log = new LogFile(named.path(), 0);
        try (LogFileReader reader = new LogFileReader(DISK, log, Records.ANY_LENGTH)) {
            int records = 0;
            long first = 0;
            while (reader.next()) {
                first = records++ == 0 ? reader.zxid() : first;
            }
            assertThat(records).isEqualTo(named.facts().get("records").asInt());
            if (records > 0) {
                assertThat(first).isEqualTo(Fixture.hex(named.facts().get("firstZxid")));
                assertThat(reader.zxid()).isEqualTo(Fixture.hex(named.facts().get("lastZxid")));
            }
            JsonNode end = named.facts().get("end");
            assertThat(reader.end().offset()).isEqualTo(end.get("offset").asLong());
            assertThat(reader.end().kind()).isEqualTo(kind(end));
        }
    }

    private static LogFileEnd.Kind kind(JsonNode end) {
        return switch (end.get("kind").asText()) {
            case "clean" -> LogFileEnd.Kind.CLEAN;
            case "padding" -> end.get("zero").asBoolean() ? LogFileEnd.Kind.PADDING : LogFileEnd.Kind.TORN;
            case "torn", "partial" -> LogFileEnd.Kind.TORN;
            case "crc" -> LogFileEnd.Kind.CHECKSUM;
            case "length" -> LogFileEnd.Kind.LENGTH;
            case "magic" -> LogFileEnd.Kind.MAGIC;
            case "empty", "short-header" -> LogFileEnd.Kind.NO_HEADER;
            default -> throw new AssertionError(end);
        };
    }
}
