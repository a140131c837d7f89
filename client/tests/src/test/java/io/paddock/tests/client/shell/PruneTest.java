package io.paddock.tests.client.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.NewNode;
import io.paddock.testsupport.Installation;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code import --prune} spares, and which files it refuses. */
@Timeout(240)
@Tag("long")
class PruneTest {

    @Nested
    class OnPaddock extends Cases {
        OnPaddock() {
            super(Installation.paddock());
        }
    }

    @Nested
    class OnZooKeeper extends Cases {
        OnZooKeeper() {
            super(Installation.apache());
        }
    }

    abstract static class Cases extends PlanFixture {

        Cases(Installation installation) {
            super(installation);
        }

        @ParameterizedTest
        @ValueSource(strings = {"export", "export --reproducible"})
        void aPruneRefusesAFileThatIsCutOffOrIncomplete(String export) throws Exception {
            create("/app=", "/app/a=", "/app/a/b=", "/app/c=");
            run(export + " /app FILE");
            List<String> lines = Files.readAllLines(file);
            create("/app/extra=");
            List<String> before = tree("/app");
            for (int kept = 1; kept < lines.size(); kept++) {
                Files.write(file, lines.subList(0, kept));
                assertThat(run("import --prune FILE").err()).contains("may be cut off", "Export it again");
            }
            Files.write(
                    file,
                    lines.stream().filter(line -> !line.contains("\"/a\"")).toList());
            assertThat(run("import --prune FILE").err()).contains("lacks the parent of \"/a/b\"");
            Files.writeString(file, lines.get(0) + END);
            assertThat(run("import --prune FILE").err()).contains("has no znode");
            run(BOB, "setAcl /app/a auth::cdrwa");
            run(export + " --overwrite /app FILE");
            assertThat(run(BOB, "import --prune FILE").err()).contains("skipped unreadable znodes");
            assertThat(run(BOB, "diff /app file:FILE").exitCode()).isEqualTo(2);
            assertThat(tree("/app")).isEqualTo(before);

            Files.write(file, lines);
            run(BOB, "import --overwrite --prune FILE");
            assertThat(tree("/app")).containsExactly("/app=", "/app/a=", "/app/a/b=", "/app/c=");
        }

        @Test
        void aPruneSparesEphemeralAndUnreadableZnodesWithTheirAncestors() throws Exception {
            create("/app=", "/app/l=", "/app/l/m=", "/app/l/m/stale=", "/app/l-x=", "/app/p=", "/app/p/secret=");
            client.create(NewNode.ephemeral("/app/l/m/z").data(""));
            run(BOB, "setAcl /app/p/secret auth::cdrwa");
            write("/=");

            assertThat(run("import --overwrite --prune FILE").out())
                    .isEqualTo("Created 0, replaced 0, removed 2, 1 is the same, 4 spared, 1 refused\n");
            assertThat(tree("/app"))
                    .containsExactly("/app=", "/app/l=", "/app/l/m=", "/app/l/m/z=", "/app/p=", "/app/p/secret=");
        }

        @ParameterizedTest
        @ValueSource(strings = {"omitted hash", "masked hash", "occupied", "differs", "unreadable"})
        void aPruneChangesNothingIfAZnodeOfTheFileIsRefused(String refusal) throws Exception {
            create("/app=", "/app/db=only copy");
            write("/=", "/added=", "/database=new");
            String text = Files.readString(file);
            String world = "(\"/database\".*)\"world\",\"id\":\"anyone\"";
            switch (refusal) {
                case "omitted hash" -> text = text.replaceFirst(world, "$1\"digest\",\"id\":\"ann\"");
                case "masked hash" -> {
                    create("/app/database=new", "/app/database/child=");
                    text = text.replaceFirst(world, "$1\"digest\",\"id\":\"ann:x\"");
                }
                case "occupied" ->
                    client.create(NewNode.ephemeral("/app/database").data(""));
                case "differs" -> create("/app/database=old");
                default -> run(BOB, "create /app/database old auth::cdrwa");
            }
            Files.writeString(file, text);
            List<String> before = tree("/app");
            for (String dry : List.of("--dry-run ", "")) {
                ShellOutcome outcome = run(
                        "import --prune --json " + dry + (refusal.equals("differs") ? "" : "--overwrite ") + "FILE");
                assertThat(outcome.err()).contains("Nothing was changed.", "--prune changes nothing");
                assertThat(outcome.exitCode()).isEqualTo(1);
            }
            assertThat(tree("/app")).isEqualTo(before);
        }

        @Test
        void aPruneDoesNotTakeItsPathFromAFileOfAnotherChroot() throws Exception {
            create("/mine=");
            run("export --reproducible / FILE");
            String exported = chroot;
            assertThat(run("import --prune FILE").exitCode()).isZero();
            newChroot();
            create("/other=");

            for (String line : List.of("import --overwrite --prune FILE", "import --overwrite --prune FILE /")) {
                assertThat(runOn(server.connectString(), line).err())
                        .contains("the file has the chroot \"" + exported + "\", but the session has no chroot");
            }
            assertThat(run("import --prune FILE").err()).contains("Cannot prune /");
            Files.writeString(file, Files.readString(file).replaceFirst(",\"chroot\":\"[^\"]*\"", ""));
            assertThat(runOn(server.connectString(), "import --overwrite --prune FILE")
                            .err())
                    .contains("Cannot prune the whole ensemble");
            assertThat(client.getChildren("/").names()).containsExactly("other");

            assertThat(run("import --prune FILE /").exitCode()).isZero();
            assertThat(client.getChildren("/").names()).containsExactly("mine");
        }

        @Test
        void onlyTheServersOwnZookeeperZnodeIsSpecial() throws Exception {
            create("/zookeeper=mine");
            run("export / FILE");
            assertThat(file).content().contains("mine");

            Files.writeString(file, "{\"export\":1,\"root\":\"/\"}\n{\"path\":\"/\"," + OPEN + "}\n" + END);
            assertThat(runOn(server.connectString(), "import --overwrite --prune --dry-run FILE /")
                            .out())
                    .contains("removed " + chroot + "/zookeeper\n")
                    .doesNotContain("removed /zookeeper");
            assertThat(runOn(server.connectString() + "/zookeeper", "import --overwrite --prune --dry-run FILE /")
                            .out())
                    .contains("would remove 0");
            assertThat(runOn(server.connectString(), "mv --persistent /zookeeper/quota /quota")
                            .err())
                    .contains("belongs to the server");
        }
    }
}
