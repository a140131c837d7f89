package io.paddock.server.command.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Observations.Row;
import io.paddock.server.policy.Policy;
import io.paddock.server.policy.PolicyParser;
import io.paddock.server.read.ZnodeFacts;
import io.paddock.server.read.ZnodeFacts.Lifetime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DraftTest {
    private static final String A = "ip:10.0.0.1";
    private static final String B = "ip:10.0.0.2";

    private final List<Row> rows = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<ZnodeFacts> znodes = new ArrayList<>();
    private CurrentPolicy current = new CurrentPolicy(List.of("mode audit"), List.of());
    private boolean sawStarts = true;

    @Test
    void anApplicationGetsTheAncestorsThatHoldNothingElse() {
        saw(A, "/apps/flink/default/leader", Action.CREATE);
        znode("/apps", Lifetime.PERSISTENT, 2);
        znode("/apps/flink", Lifetime.CONTAINER, 1);
        znode("/apps/flink/default", Lifetime.CONTAINER, 3);
        znode("/idle", Lifetime.PERSISTENT, 0);

        assertThat(grants()).containsExactly("/apps/flink " + A + " cdrw");
        assertThat(warnings).isEmpty();
        assertThat(draft()).contains("other znodes in /apps belong", "No observed client uses /idle.");
    }

    @Test
    void aSharedContainerNeedsAChildThatNoApplicationDeletes() {
        saw(A, "/it's/a", Action.WRITE);
        saw(B, "/it's/b", Action.WRITE);
        znode("/it's", Lifetime.CONTAINER, 2);
        znode("/it's/a", Lifetime.PERSISTENT, 0);
        assertThat(draft()).contains("shell create '/it'\\''s/.keep'\n");

        warnings.clear();
        znode("/it's/any", Lifetime.PERSISTENT, 0);
        assertThat(draft()).doesNotContain("Warning");
    }

    @Test
    void missingSharedAncestorsAreCreatedFromTheTop() {
        saw(A, "/x/y/a", Action.WRITE);
        saw(B, "/x/y/b", Action.WRITE);
        znode("/x", Lifetime.MISSING, 0);
        znode("/x/y", Lifetime.MISSING, 0);

        assertThat(draft()).containsSubsequence("create /x\n", "create /x/y\n");
    }

    @Test
    void aLockIsNeverGivenAPersistentChild() {
        saw(A, "/lock/1", Action.CREATE);
        saw(B, "/lock/2", Action.CREATE);
        znode("/lock", Lifetime.CONTAINER, 2);
        znode("/lock/1", Lifetime.EPHEMERAL, 0);

        assertThat(draft()).contains("use --app", "Grant them that path").doesNotContain(".keep");
    }

    @Test
    void aRegistryBelongsToItsMemberAndAReaderMayHaveToCreateIt() {
        saw(A, "/service/1", Action.CREATE);
        saw(B, "/service", Action.LIST);
        znode("/service", Lifetime.CONTAINER, 1);
        znode("/service/1", Lifetime.EPHEMERAL, 0);

        assertThat(draft()).contains("\ngrant /service " + A + " cdrw\n", "# grant /service " + B + " cr ");
    }

    @Test
    void aWriterThatMaySetAclsAtItsStartGetsAdmin() {
        saw(A, "/a", Action.WRITE, Action.GET_ACL);
        saw(A, "/b", Action.WRITE);
        saw(A, "/c", Action.WRITE);
        saw(A, "/d", Action.GET_ACL);
        znodes.add(new ZnodeFacts(Path.of("/b/x"), Lifetime.PERSISTENT, 0, false));
        assertThat(grants().map(line -> line.replace(A + " ", "")))
                .containsExactly("/a cdrwa", "/b cdrwa", "/c cdrw", "/d r");

        sawStarts = false;
        assertThat(grants()).contains("/c " + A + " cdrwa", "/d " + A + " r");
    }

    @Test
    void theNextApplicationGetsNothingOfAnEnforcedOne() {
        Grant first = new Grant(Path.of("/apps/a"), A, Acl.ALL);
        current = new CurrentPolicy(List.of("mode enforce", first.line()), List.of(first));
        saw(B, "/apps", Action.CREATE);
        saw(B, "/apps/a/x", Action.WRITE);
        saw(B, "/apps/b", Action.WRITE);

        assertThat(grants()).containsExactly("/apps/a " + A + " cdrwa", "/apps/b " + B + " cdrw");
    }

    @Test
    void aSharedAncestorIsNotGranted() {
        saw(A, "/apps", Action.CREATE, Action.DELETE, Action.EXISTS);
        saw(A, "/apps/a/job-1", Action.CREATE);
        saw(B, "/", Action.WATCH);
        saw(B, "/apps/b/x", Action.READ);
        saw(B, "/apps/b/y", Action.RESTORE_WATCH);
        saw(B, "/second", Action.ADMIN);

        assertThat(grants())
                .containsExactly("/apps/a " + A + " cdrw", "/apps/b " + B + " r", "/second " + B + " cdrwa");
        assertThat(warnings).isEmpty();
        assertThat(draft()).contains("persistent znode: /apps\n");
    }

    @Test
    void anAncestorThatAnIdleApplicationMayShareIsNotGranted() {
        saw(A, "/apps", Action.EXISTS, Action.DELETE);
        saw(A, "/apps/a", Action.WRITE);

        assertThat(grants()).containsExactly("/apps/a " + A + " cdrw");
    }

    @Test
    void theOperatorDecidesOnAnotherApplicationsZnodesAndOnTheRoot() {
        saw(A, "/a", Action.WRITE);
        saw(B, "/a", Action.READ);
        saw(B, "/", Action.LIST);

        assertThat(grants()).containsExactly("/a " + A + " cdrw");
        assertThat(draft()).contains("# grant /a " + B + " r ", "# grant / " + B + " r ", "# Warning:");
    }

    @Test
    void hostsShareASubtreeOnlyIfTheOperatorNamesThemAsOneApplication() {
        rows.add(new Row(List.of(A), "/a/b/c/d", true, List.of(Action.WRITE), 1));
        saw(B, "/a/b/c/d/e", Action.WRITE);

        assertThat(grants()).isEmpty();
        assertThat(grants("one=ip:10.0.0.0/24", "one=sasl:standby"))
                .containsExactly("/a/b/c/d ip:10.0.0.0/24 cdrw", "/a/b/c/d sasl:standby cdrw");
    }

    @Test
    void anAddressGetsNoGrantThatAnotherApplicationCouldUse() {
        saw(A + "&x509:CN=host&sasl:kafka", "/kafka/a", Action.READ);
        saw(A + "&x509:CN=host", "/kafka/b", Action.RESTORE_WATCH);
        saw(B + "&digest:ann", "/ann", Action.READ);
        assertThat(grants()).containsExactly("/ann " + B + " r", "/kafka sasl:kafka r");

        saw(B + "&digest:bob", "/bob", Action.READ);
        assertThat(grants()).containsExactly("/kafka sasl:kafka r");
    }

    @Test
    void theOperatorDecidesOnWritesToQuotasAndTheMembership() {
        saw(A, "/zookeeper/x", Action.CREATE);

        assertThat(grants()).isEmpty();
        assertThat(draft()).contains("# grant /zookeeper " + A + " cdrw ", "# Warning:");
    }

    @Test
    void namesStayText() {
        for (String text : List.of("\n", "\r", "\u0085", "\u2028", "\u202e", "\033[2J", "\ufffd", "\" ", " #", "é ")) {
            String name = "x" + text + "grant world:anyone cdrwa" + text + "end";
            rows.clear();
            saw(A + "&sasl:" + name, "/a", Action.READ);
            saw(B, "/" + name, Action.READ);
            saw(B, "/*", Action.READ);
            saw(B, "relative", Action.READ);
            warnings.add(name);

            assertThat(policy().rules())
                    .hasSize(text.contains(" ") ? 2 : 0)
                    .allMatch(rule ->
                            rule.identity().id().equals(name) || rule.prefix().equals(Path.of("/" + name)));
            assertThat(draft()).doesNotContainPattern("[\\p{C}\\v&&[^\n]]");
        }
    }

    @Test
    void grantsNeverOverlapAndADraftWithoutWarningsAllowsWhatWasSeen() {
        List<Action> actions =
                List.of(Action.EXISTS, Action.READ, Action.LIST, Action.WRITE, Action.CREATE, Action.DELETE);
        Random random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            rows.clear();
            warnings.clear();
            for (int i = random.nextInt(7); i >= 0; i--) {
                Path path = Path.ROOT;
                for (int depth = random.nextInt(5); depth > 0; depth--) {
                    path = path.child("n" + random.nextInt(3));
                }
                List<Action> action = List.of(actions.get(random.nextInt(actions.size())));
                rows.add(new Row(
                        List.of("ip:10.0.0." + random.nextInt(3)), path.toString(), random.nextInt(6) == 0, action, 1));
            }
            Policy policy = policy();
            for (Policy.Rule rule : policy.rules()) {
                assertThat(policy.rules())
                        .as("%s", rows)
                        .noneMatch(
                                other -> !other.equals(rule) && other.prefix().isPrefixOf(rule.prefix()));
            }
            assertThat(warnings.isEmpty() ? rows : List.<Row>of()).allMatch(row -> isAllowed(policy, row));
        }
    }

    private static boolean isAllowed(Policy policy, Row row) {
        Action action = row.actions().get(0);
        boolean mayBeTolerated = !row.below() && (action == Action.CREATE || action == Action.DELETE);
        Path path = row.below() ? Path.of(row.path()).child("new") : Path.of(row.path());
        return policy.grantsOf(List.of(new AuthId("ip", row.identities().get(0).substring(3))))
                .allows(mayBeTolerated ? Action.EXISTS : action, path);
    }

    private void saw(String identities, String path, Action... actions) {
        rows.add(new Row(List.of(identities.split("&", -1)), path, false, List.of(actions), 1));
    }

    private void znode(String path, Lifetime lifetime, int children) {
        znodes.add(new ZnodeFacts(Path.of(path), lifetime, children, true));
    }

    private String draft(String... apps) {
        Set<List<String>> started =
                sawStarts ? Set.copyOf(rows.stream().map(Row::identities).toList()) : Set.of();
        return new Draft(new Applications(List.of(apps), List.of()).of(rows), current, new KnownZnodes(znodes), started)
                .text(notes, warnings, new ArrayList<>());
    }

    private Policy policy(String... apps) {
        return PolicyParser.parse(draft(apps), new AccessRules(AuthOptions.DEFAULT, Set.of("sasl")));
    }

    private Stream<String> grants(String... apps) {
        return policy(apps).rules().stream().map(rule -> rule.toString().substring("grant ".length()));
    }
}
