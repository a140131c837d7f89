package io.paddock.tests.server.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Compares the MBeans of a leader, a follower and an observer with ZooKeeper's in the same role. */
@Tag("long")
class MemberBeansTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private TestEnsemble ensemble(Installation release, String name) throws IOException {
        return TestEnsemble.of(directory.resolve(name), Collections.nCopies(3, release), 1, setup -> {});
    }

    @Test
    void eachRoleHasZooKeepersNamesAttributesAndOperations() throws IOException, JMException {
        Map<String, String> apaches = new TreeMap<>();
        try (TestEnsemble ensemble = ensemble(Installation.apache(), "apache")) {
            apaches.putAll(shapesByRole(ensemble));
            theLeaderListsItsFollowersWithAddresses(ensemble);
        }
        try (TestEnsemble ensemble = ensemble(Installation.underTest(), "ours")) {
            assertThat(shapesByRole(ensemble)).containsExactlyEntriesOf(apaches);
            theLeaderListsItsFollowersWithAddresses(ensemble);
            aLeaderThatIsLeftAloneIsShownAsLooking(ensemble);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a loopback address for each server")
    void anOperatorMovesAnObserverToAnotherMaster() throws IOException {
        String port = Integer.toString(FreePorts.one());
        try (TestEnsemble ensemble = TestEnsemble.in(
                Network.LOOPBACK_APART,
                directory,
                Collections.nCopies(4, Installation.paddock()),
                1,
                setup -> setup.config("observerMasterPort", port))) {
            ensemble.start(LIMIT);
            long leader = ensemble.leader();
            for (long follower :
                    LongStream.rangeClosed(1, 3).filter(sid -> sid != leader).toArray()) {
                Eventually.eventually(LIMIT, () -> sendObserver(ensemble, "127.0.0." + follower));
                Eventually.eventually(
                        LIMIT,
                        () -> assertThat(ensemble.server(4).ask("peer")).contains("Observer master: " + follower));
                assertThat(ensemble.server(follower).ask("peer")).contains("Server 4: observer, serves");
            }
            Eventually.eventually(
                    LIMIT,
                    () -> assertThatThrownBy(() -> sendObserver(ensemble, Long.toString(leader)))
                            .hasMessageContaining("is not an observer master"));
        }
    }

    private static void sendObserver(TestEnsemble ensemble, String master) throws IOException, JMException {
        ObjectName observer =
                new ObjectName("org.apache.ZooKeeperService:name0=ReplicatedServer_id4,name1=replica.4,name2=Observer");
        ObservedMBean.ask(ensemble.server(4), beans -> {
            beans.setAttribute(observer, new Attribute("LearnerMaster", master));
            return null;
        });
    }

    /** Each shape by the role of its server and its own name, in which the numbers of servers are those of roles. */
    private static Map<String, String> shapesByRole(TestEnsemble ensemble) throws IOException, JMException {
        ensemble.start(LIMIT);
        Map<String, String> shapes = new TreeMap<>();
        for (long sid : ensemble.sids()) {
            String role = ensemble.mode(sid);
            try (RawClient client = RawClient.session(ensemble.server(sid).port())) {
                assertThat(client.session().id()).isNotZero();
                ObservedMBean.ask(ensemble.server(sid), ObservedMBean::all)
                        .forEach((name, bean) -> shapes.put(role + ": " + withRoles(name, ensemble), bean.shape()));
            }
        }
        return shapes;
    }

    private static void theLeaderListsItsFollowersWithAddresses(TestEnsemble ensemble) throws IOException, JMException {
        long sid = ensemble.leader();
        ObjectName leader = new ObjectName("org.apache.ZooKeeperService:name0=ReplicatedServer_id" + sid
                + ",name1=replica." + sid + ",name2=Leader");
        String followers = ObservedMBean.ask(
                ensemble.server(sid), beans -> (String) beans.invoke(leader, "followerInfo", null, null));
        String nonVoting = ObservedMBean.ask(
                ensemble.server(sid), beans -> (String) beans.invoke(leader, "nonVotingFollowerInfo", null, null));
        assertThat(followers.lines())
                .hasSize(1)
                .allMatch(line -> line.matches("LearnerHandler Socket\\[addr=/127.0.0.1,port=\\d+,localport=\\d+]"
                        + " tickOfNextAckDeadline:\\d+ synced\\?:true queuedPacketLength:\\d+.*"));
        assertThat(nonVoting).as("an observer is not a follower").isEmpty();
    }

    private static String withRoles(String name, TestEnsemble ensemble) {
        String named = name;
        for (long sid : ensemble.sids()) {
            named = named.replaceAll("(replica\\.|id:|_id)" + sid, "$1" + ensemble.mode(sid));
        }
        return named;
    }

    private static void aLeaderThatIsLeftAloneIsShownAsLooking(TestEnsemble ensemble) throws IOException {
        long leader = ensemble.leader();
        for (long sid : ensemble.sids()) {
            if (sid != leader) {
                ensemble.server(sid).kill();
            }
        }
        String self = "name0=ReplicatedServer_id" + leader + ",name1=replica." + leader;
        Eventually.eventually(LIMIT, () -> {
            Map<String, ObservedMBean> now = ObservedMBean.ask(ensemble.server(leader), ObservedMBean::all);
            assertThat(now).containsKey(self + ",name2=LeaderElection").doesNotContainKey(self + ",name2=Leader");
            assertThat(now.get(self).values()).containsEntry("State", "looking");
            return now;
        });
    }
}
