package io.paddock.server;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.lang.ArchRule;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.server.read.DeferredRead;
import io.paddock.server.read.DeferredReadLookup;
import io.paddock.server.read.NodeReads;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.stream.ClientWrite;
import io.paddock.server.replica.stream.WakeFilter;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.tree.AclRules;
import io.paddock.server.txn.WriteRequest;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Which package may use which, and what the deterministic core may not touch. A failure names the offending line.
 */
class RoomsTest {
    private static final String SERVER = "io.paddock.server.";
    private static final String SHELL = "io.paddock.client.cli.";

    /** Deterministic rooms: no Netty, files, clocks, threads, locks or luck of their own. */
    private static final Map<String, Set<String>> CORE = arrows("""
            flow     ->
            ensemble ->
            election -> ensemble
            space    ->
            tree     -> space
            txn      -> tree, space
            zab      -> ensemble, txn, space
            watch    ->
            read     -> tree
            access   -> tree
            replica  -> ensemble, election, zab, txn, tree, space, watch, read
            session  -> flow, txn, tree, watch, read, replica
            serving  -> zab, tree, replica, session
            """);

    private static final Map<String, Set<String>> EDGES = arrows("""
            storage    -> ensemble, flow, space, tree, txn, zab
            config     -> ensemble, access, session, zab, storage
            metrics    -> config
            buffers    -> flow, storage
            auth       -> access, config, metrics
            tls        -> metrics
            clientport -> flow, replica, session, access, auth, tls, buffers, config, metrics
            peerport   -> space, zab, election, ensemble, storage, auth, tls, buffers, config, metrics
            export     ->
            admin      -> space, export, ensemble, zab, replica, tls, config, metrics
            toolkit    -> storage, tree, txn
            backup     -> storage, tree, txn, export
            """);

    /** Assembles the others; nobody depends on it. */
    private static final String ASSEMBLY = "runtime";

    /** What applications run a server with; nobody depends on it, either. */
    private static final String EMBEDDED = "embedded";

    /** Checks installations and ensembles with the server's own code and the client library; nobody depends on it. */
    private static final String DOCTOR = "doctor";

    /** The rooms in it. By its own name the classes that are in none of them. */
    private static final Map<String, Set<String>> RUNTIME_ROOMS = arrows("""
            machine    ->
            settings   ->
            threads    -> machine
            logging    ->
            audit      -> logging
            scripts    ->
            history    -> settings, threads
            clients    -> machine, settings, threads
            member     -> machine, settings, threads, history, clients
            monitoring -> settings, threads, history, clients, logging, audit, member
            runtime    -> machine, settings, threads, history, clients, logging, audit, member, monitoring, scripts
            rehearsal  -> runtime, settings, scripts
            """);

    private static final Map<String, Set<String>> STORAGE_PACKAGES = arrows("""
            storage          -> flow
            storage.io       -> storage
            storage.log      -> storage, storage.io
            storage.snapshot -> storage, storage.io, tree, flow
            storage.recovery -> storage, storage.io, storage.log, storage.snapshot, tree, txn
            storage.transfer -> storage, storage.io, storage.log, storage.snapshot, storage.recovery, tree, ensemble, zab, zab.wire, zab.peer, zab.history
            storage.space    -> storage, storage.io, storage.log, storage.snapshot, storage.recovery, storage.transfer, tree, space, zab.history
            """);

    private static final Map<String, Set<String>> SHELL_ROOMS = arrows("""
            line       ->
            output     ->
            connection -> output
            command    -> connection, output
            subtree    -> command, connection, output
            access     -> command, connection, output, subtree
            nodes      -> command, connection, output, subtree, access
            quota      -> command, connection, output, subtree
            watches    -> command, connection, output
            ensemble   -> command, connection, output
            shell      -> command, connection, output, line
            terminal   -> command, connection, output, shell
            """);

    private static final JavaClasses OURS =
            new ClassFileImporter().withImportOption(new DoNotIncludeTests()).importPackages("io.paddock");

    static Stream<String> rooms() {
        return Stream.concat(CORE.keySet().stream(), EDGES.keySet().stream());
    }

    @ParameterizedTest
    @MethodSource("rooms")
    void aRoomUsesOnlyTheRoomsThatItsArrowsPointTo(String room) {
        arrowsOf(SERVER, room).check(OURS);
    }

    @Test
    void theCoreTouchesNoNetworkFileClockThreadLockNorLuck() {
        pure(SERVER).forEach(rule -> rule.check(OURS));
    }

    @Test
    void onlyJvmMemoryReadsTheMemoryLimitsExceptToPrintThem() {
        noClasses()
                .that()
                .resideInAPackage(SERVER + ".")
                .and()
                .haveNameNotMatching(
                        ".*\\.(buffers.JvmMemory|storage.HeapBudget|admin.EnvironmentText|backup.BackupMain|toolkit.Console)")
                .should()
                .callMethod(Runtime.class, "maxMemory")
                .orShould()
                .callMethod("io.netty.util.internal.PlatformDependent", "maxDirectMemory")
                .because("every share of the memory belongs in MemoryBudget, which adds the shares up")
                .check(OURS);
    }

    @Test
    void everyClassOfTheServerIsInARoomThatIsDrawn() {
        Stream<String> drawn = Stream.concat(rooms(), Stream.of(ASSEMBLY, EMBEDDED, DOCTOR));
        classes()
                .that()
                .resideInAPackage(SERVER + ".")
                .should()
                .resideInAnyPackage(drawn.map(room -> SERVER + room + "..").toArray(String[]::new))
                .because("a new room needs a line in RoomsTest and one in docs/architecture.md")
                .allowEmptyShould(true)
                .check(OURS);
    }

    @Test
    void aSubpackageOfStorageUsesOnlyThoseBelowItAndOnlyTransferUsesZab() {
        STORAGE_PACKAGES.forEach((name, allowed) -> {
            String[] open = Stream.concat(Stream.of(name), allowed.stream())
                    .map(SERVER::concat)
                    .toArray(String[]::new);
            noClasses()
                    .that()
                    .resideInAPackage(SERVER + name)
                    .should()
                    .dependOnClassesThat(resideInAnyPackage(SERVER + ".").and(resideOutsideOfPackages(open)))
                    .check(OURS);
        });
    }

    static Stream<String> runtimeRooms() {
        return RUNTIME_ROOMS.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("runtimeRooms")
    void aRoomOfTheRuntimeUsesOnlyTheRoomsThatItsArrowsPointTo(String room) {
        String[] open = Stream.concat(Stream.of(room), RUNTIME_ROOMS.get(room).stream())
                .map(RoomsTest::packageInRuntime)
                .toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage(packageInRuntime(room))
                .should()
                .dependOnClassesThat(resideInAnyPackage(SERVER + ASSEMBLY + "..")
                        .and(resideOutsideOfPackages(open))
                        .as("are not in %s", RUNTIME_ROOMS.get(room)))
                .as("room '%s' of the runtime uses only %s".formatted(room, RUNTIME_ROOMS.get(room)))
                .check(OURS);
    }

    @Test
    void everyClassOfTheRuntimeIsInARoomThatIsDrawn() {
        classes()
                .that()
                .resideInAPackage(SERVER + ASSEMBLY + "..")
                .should()
                .resideInAnyPackage(
                        runtimeRooms().map(RoomsTest::packageInRuntime).toArray(String[]::new))
                .because("a new room needs a line in RoomsTest and one in docs/architecture.md")
                .check(OURS);
    }

    private static String packageInRuntime(String room) {
        return room.equals(ASSEMBLY) ? SERVER + ASSEMBLY : SERVER + ASSEMBLY + "." + room + "..";
    }

    @Test
    void arrowsPointUpwardsSoThatNoRoomsDependOnEachOther() {
        Map<String, Set<String>> server = new LinkedHashMap<>(CORE);
        server.putAll(EDGES);
        for (Map<String, Set<String>> drawing : List.of(server, RUNTIME_ROOMS, SHELL_ROOMS)) {
            List<String> rooms = List.copyOf(drawing.keySet());
            drawing.forEach((room, targets) -> assertThat(rooms.subList(0, rooms.indexOf(room)))
                    .as("above %s", room)
                    .containsAll(targets));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "keys, config config.parse config.members",
        "parse, config config.members",
        "members, config",
        "limits, config"
    })
    void aSubpackageOfConfigUsesOnlyThoseBelowIt(String subpackage, String above) {
        String[] closed = Stream.of(above.split(" ")).map(SERVER::concat).toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage(SERVER + "config." + subpackage)
                .should()
                .dependOnClassesThat(resideInAnyPackage(closed))
                .check(OURS);
    }

    @ParameterizedTest
    @CsvSource({
        "names, names",
        "transport, transport names",
        "authentication, authentication transport names",
        "election, election authentication transport names",
        "quorum, quorum authentication transport names"
    })
    void aSubpackageOfPeerportUsesOnlyThoseBelowIt(String subpackage, String allowed) {
        String peerport = SERVER + "peerport.";
        String[] open = Stream.of(allowed.split(" ")).map(peerport::concat).toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage(peerport + subpackage)
                .should()
                .dependOnClassesThat(resideInAnyPackage(peerport + ".").and(resideOutsideOfPackages(open)))
                .check(OURS);
    }

    static Stream<String> shellRooms() {
        return SHELL_ROOMS.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("shellRooms")
    void aRoomOfTheShellUsesOnlyTheRoomsThatItsArrowsPointTo(String room) {
        String[] open = Stream.concat(Stream.of(room), SHELL_ROOMS.get(room).stream())
                .map(name -> SHELL + name + "..")
                .toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage(SHELL + room + "..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.paddock.client.cli..")
                        .and(resideOutsideOfPackages(open))
                        .as("are not in %s", SHELL_ROOMS.get(room)))
                .as("room '%s' of the shell uses only %s".formatted(room, SHELL_ROOMS.get(room)))
                .check(OURS);
    }

    @Test
    void everyClassOfTheShellIsInARoomThatIsDrawn() {
        classes()
                .that()
                .resideInAPackage("io.paddock.client.cli..")
                .and()
                .resideOutsideOfPackage("io.paddock.client.cli")
                .should()
                .resideInAnyPackage(
                        shellRooms().map(room -> SHELL + room + "..").toArray(String[]::new))
                .because("a new room needs a line in RoomsTest and one in docs/architecture.md")
                .check(OURS);
    }

    @Test
    void theShellIsBuiltOnTheWordsOfTheClientAlone() {
        noClasses()
                .that()
                .resideInAPackage("io.paddock.client.cli..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.paddock.client.session..",
                        "io.paddock.client.transport..",
                        "io.paddock.client.watch..",
                        "io.paddock.common.wire..",
                        "io.netty..")
                .check(OURS);
        noClasses()
                .that()
                .resideInAnyPackage("io.paddock.client", "io.paddock.client.session..", "io.paddock.client.recipes..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.paddock.client.cli..")
                .check(OURS);
    }

    @Test
    void onlyTheTerminalOfTheShellKnowsTheLineEditor() {
        noClasses()
                .that()
                .resideInAPackage("io.paddock..")
                .and()
                .resideOutsideOfPackage(SHELL + "terminal..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.jline..")
                .check(OURS);
    }

    @ParameterizedTest
    @CsvSource({
        "connection, session session.notify session.pipeline",
        "notify, session session.pipeline",
        "pipeline, session"
    })
    void aSubpackageOfSessionUsesOnlyThoseBelowIt(String subpackage, String above) {
        String[] closed = Stream.of(above.split(" ")).map(SERVER::concat).toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage(SERVER + "session." + subpackage)
                .should()
                .dependOnClassesThat(resideInAnyPackage(closed))
                .check(OURS);
    }

    /**
     * The arrows forbid direct calls. A call could still arrive through a callback, so no data that a shard gives to the replica may hold one. The
     * only such interfaces are markers, and the replica's view of a request is {@code Object}.
     */
    @Test
    void theReplicaNeverCallsIntoSession() {
        noClasses()
                .that()
                .resideInAPackage(SERVER + "session..")
                .should()
                .beAssignableTo(resideInAnyPackage(SERVER + "replica", SERVER + "zab", SERVER + "txn", SERVER + "read"))
                .check(OURS);
        assertThat(Stream.of(WriteRequest.Origin.class, ClientConnection.class)
                        .flatMap(marker -> Stream.of(marker.getMethods())))
                .allMatch(method -> Modifier.isStatic(method.getModifiers()));
        assertThat(Stream.concat(
                                Stream.of(Submission.class.getPermittedSubclasses()),
                                Stream.of(
                                        ClientWrite.class,
                                        DeferredRead.class,
                                        DeferredReadLookup.class,
                                        NodeReads.class,
                                        WakeFilter.class))
                        .flatMap(type -> Stream.of(type.getDeclaredFields()))
                        .map(Field::getType)
                        .filter(Class::isInterface))
                .isSubsetOf(List.class, ClientConnection.class, ClientRequest.class, AclRules.class);
        noClasses()
                .that()
                .resideInAPackage(SERVER + "runtime.threads")
                .should()
                .dependOnClassesThat(resideInAnyPackage(SERVER + "session..").and(not(simpleName("ReadGate"))))
                .check(OURS);
    }

    @Test
    void aConnectionHasFewFieldsAndAllArePrivate() {
        assertThat(Stream.of(Connection.class.getDeclaredFields()).filter(field -> !field.isSynthetic()))
                .hasSizeLessThanOrEqualTo(15)
                .allMatch(field -> Modifier.isPrivate(field.getModifiers()));
    }

    @Test
    void onlyFlowControlSharesCountersBetweenThreadsOfTheCore() {
        String[] others = CORE.keySet().stream()
                .filter(name -> !name.equals("flow"))
                .map(name -> SERVER + name + "..")
                .toArray(String[]::new);
        noClasses()
                .that()
                .resideInAnyPackage(others)
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.util.concurrent.atomic")
                .check(OURS);
    }

    /** The roles of zab are one sealed type, and replica is one state machine. */
    @Test
    void noOtherServerPackageHasMoreThanThirtyFiles() {
        Map<String, Long> files = OURS.stream()
                .filter(type -> type.isTopLevelClass() && type.getName().startsWith(SERVER))
                .collect(Collectors.groupingBy(
                        type -> type.getPackageName().substring(SERVER.length()), Collectors.counting()));
        assertThat(files).containsKey("session").allSatisfy((name, count) -> {
            if (!name.equals("zab") && !name.equals("replica")) {
                assertThat(count).as(name).isLessThanOrEqualTo(30);
            }
        });
    }

    @Test
    void everyPackageSaysWhatItIsFor() {
        assertThat(OURS.getPackage("io.paddock").getSubpackagesInTree())
                .filteredOn(room -> !room.getClasses().isEmpty())
                .isNotEmpty()
                .allSatisfy(room -> assertThat(room.tryGetPackageInfo())
                        .as("package-info.java of %s", room.getName())
                        .isPresent());
    }

    @Test
    void whatClientAndServerShareKnowsNeither() {
        noClasses()
                .that()
                .resideInAPackage("io.paddock.common..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.paddock.client..", "io.paddock.server..")
                .check(OURS);
    }

    @Test
    void recipesAreBuiltOnTheWordsOfTheClientAlone() {
        noClasses()
                .that()
                .resideInAPackage("io.paddock.client.recipes..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.paddock.client.session..",
                        "io.paddock.client.transport..",
                        "io.paddock.client.watch..",
                        "io.paddock.common.wire..",
                        "io.netty..")
                .check(OURS);
    }

    @Test
    void onlyTheTransportOfTheClientKnowsThePipeline() {
        noClasses()
                .that()
                .resideInAnyPackage("io.paddock.client", "io.paddock.client.session..", "io.paddock.client.watch..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.netty.buffer..", "io.netty.bootstrap..", "io.netty.handler..")
                .check(OURS);
        noClasses()
                .that()
                .resideInAPackage("io.paddock.client.transport..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.paddock.client.session..", "io.paddock.client.watch..", "io.paddock.client")
                .check(OURS);
    }

    @Test
    void theClientKnowsNoServer() {
        noClasses()
                .that()
                .resideInAPackage("io.paddock.client..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.paddock.server..")
                .check(OURS);
    }

    @Test
    void aBrokenArrowIsReportedWithItsLine() {
        assertThatThrownBy(() -> arrowsOf(SERVER + "wrongrooms.", "tree").check(wrongRooms()))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("io.paddock.server.wrongrooms.zab.Packet")
                .hasMessageContaining("(WrongTree.java:13)");
    }

    @Test
    void aTouchOfTheWorldIsReportedWithItsLine() {
        assertThat(pure(SERVER + "wrongrooms.")
                        .map(rule -> rule.allowEmptyShould(true).evaluate(wrongRooms())))
                .flatMap(result -> result.getFailureReport().getDetails())
                .anyMatch(line -> line.contains("java.io.File") && line.contains("(WrongTree.java:17)"))
                .anyMatch(line -> line.contains("System.nanoTime") && line.contains("(WrongTree.java:21)"))
                .anyMatch(line -> line.contains("java.util.Random.<init>()") && line.contains("(WrongTree.java:25)"))
                .anyMatch(line -> line.contains("locked"))
                .noneMatch(line -> line.contains("seeded"));
    }

    private static ArchRule arrowsOf(String base, String room) {
        Set<String> allowed = CORE.containsKey(room) ? CORE.get(room) : EDGES.get(room);
        String[] open = Stream.concat(Stream.of(room), allowed.stream())
                .map(name -> base + name + "..")
                .toArray(String[]::new);
        return noClasses()
                .that()
                .resideInAPackage(base + room + "..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.paddock.server..", "io.paddock.client..")
                        .and(resideOutsideOfPackages(open))
                        .as("are not in %s", allowed))
                .as("room '%s' uses only %s and common".formatted(room, allowed))
                .allowEmptyShould(true);
    }

    private static Stream<ArchRule> pure(String base) {
        String[] core = CORE.keySet().stream().map(room -> base + room + "..").toArray(String[]::new);
        ArchRule world = noClasses()
                .that()
                .resideInAnyPackage(core)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.io..",
                        "java.nio.channels..",
                        "java.nio.file..",
                        "java.net..",
                        "java.util.concurrent",
                        "java.util.concurrent.locks",
                        "io.netty..",
                        "org.slf4j..")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Thread.class, java.security.SecureRandom.class)
                .as("the core touches no network, file, thread or log");
        ArchRule luck = noClasses()
                .that()
                .resideInAnyPackage(core)
                .should()
                .accessTargetWhere(asksTheMachine())
                .as("the core is given the time and a seed, it does not ask for them");
        ArchRule locks = noMethods()
                .that()
                .areDeclaredInClassesThat()
                .resideInAnyPackage(core)
                .should()
                .haveModifier(JavaModifier.SYNCHRONIZED)
                .as("the core has no locks");
        return Stream.of(world, luck, locks).map(rule -> rule.allowEmptyShould(true));
    }

    /** Calls whose answer differs from one run to the next. */
    private static DescribedPredicate<JavaAccess<?>> asksTheMachine() {
        Set<String> calls = Set.of(
                "java.lang.System.nanoTime()",
                "java.lang.System.currentTimeMillis()",
                "java.lang.Math.random()",
                "java.util.Random.<init>()",
                "java.util.UUID.randomUUID()",
                "java.util.Collections.shuffle(java.util.List)",
                "java.time.Instant.now()");
        return DescribedPredicate.describe(
                "asks the machine for the time or for luck",
                access -> calls.contains(access.getTarget().getFullName())
                        || access.getTarget().getFullName().startsWith("java.time.Clock.system"));
    }

    private static JavaClasses wrongRooms() {
        return new ClassFileImporter().importPackages(SERVER + "wrongrooms");
    }

    /** Reads lines of the form {@code room -> other, other}. */
    private static Map<String, Set<String>> arrows(String drawing) {
        Map<String, Set<String>> arrows = new LinkedHashMap<>();
        for (String line : drawing.lines().toList()) {
            List<String> ends = Arrays.asList(line.split("->", 2));
            Set<String> targets = Set.copyOf(Arrays.stream(ends.get(1).split(","))
                    .map(String::strip)
                    .filter(name -> !name.isEmpty())
                    .toList());
            arrows.put(ends.get(0).strip(), targets);
        }
        return arrows;
    }
}
