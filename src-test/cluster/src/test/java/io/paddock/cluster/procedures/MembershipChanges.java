package io.paddock.cluster.procedures;

import static io.paddock.cluster.procedures.Variant.FRESH;
import static io.paddock.cluster.procedures.Variant.LARGE;
import static io.paddock.cluster.procedures.Variant.RECOVERED;

import java.io.IOException;
import java.util.List;

/** Procedures that change the servers of an ensemble by editing {@code zoo.cfg} and {@code myid}. */
final class MembershipChanges {

    static final List<Procedure> ALL = List.of(
            new Procedure("renumber-all-servers", MembershipChanges::renumberAllServers, FRESH, RECOVERED),
            new Procedure(
                    "grow-to-five-with-a-rolling-restart",
                    MembershipChanges::growToFiveWithARollingRestart,
                    FRESH,
                    RECOVERED),
            new Procedure("grow-to-five-with-a-full-stop", MembershipChanges::growToFiveWithAFullStop, FRESH),
            new Procedure(
                    "replace-a-server-under-a-new-id", MembershipChanges::replaceAServerUnderANewId, FRESH, RECOVERED),
            new Procedure("replace-a-disk", MembershipChanges::replaceADisk, FRESH, LARGE),
            new Procedure("promote-an-observer", MembershipChanges::promoteAnObserver, FRESH),
            new Procedure(
                    "shrink-to-standalone-and-grow-again",
                    MembershipChanges::shrinkToStandaloneAndGrowAgain,
                    FRESH,
                    RECOVERED),
            new Procedure("standalone-to-ensemble", MembershipChanges::standaloneToEnsemble, FRESH),
            new Procedure("erase-two-servers-and-resync", MembershipChanges::eraseTwoServersAndResync, FRESH));

    private MembershipChanges() {}

    /** A role derives the IDs from its inventory, and the inventory has changed. */
    private static void renumberAllServers(Operator op) throws IOException {
        op.setId(1, 13);
        op.setId(2, 12);
        op.setId(3, 11);
        op.setMembers(1, 2, 3);
        op.start(1, 2, 3);
    }

    /** The new servers start first, with the list of five. The old servers get that list one after the other. */
    private static void growToFiveWithARollingRestart(Operator op) throws IOException {
        op.start(1, 2, 3);
        op.write();
        op.setMembers(1, 2, 3, 4, 5);
        op.launch(4, 5);
        int[] order = op.leaderLast(1, 2, 3);
        if (op.startIsRefused(Refusal.SEPARATE_QUORUMS, order[0])) {
            op.stopAll();
            op.start(1, 2, 3, 4, 5);
        } else {
            op.restart(order[1], order[2]);
        }
        op.write();
    }

    /** All servers get the list of five while they are stopped. The old ones start first. */
    private static void growToFiveWithAFullStop(Operator op) throws IOException {
        op.setMembers(1, 2, 3, 4, 5);
        op.start(1, 2, 3);
        op.start(4, 5);
    }

    /** The ensemble grows by server 4, and then drops a follower. The two others must serve while the leader is down for its restart. */
    private static void replaceAServerUnderANewId(Operator op) throws IOException {
        op.setMembers(1, 2, 3, 4);
        op.start(1, 2, 3);
        op.start(4);
        op.write();
        int leader = op.leader();
        int[] followers = op.followers(1, 2, 3);
        op.setMembers(followers[0], leader, 4);
        op.restart(followers[0], 4);
        op.stop(followers[1]);
        op.stop(leader);
        op.write();
        op.start(leader);
    }

    /** A server returns with an empty disk and its old ID. Later the leader fails. */
    private static void replaceADisk(Operator op) throws IOException {
        op.files(1).erase();
        op.start(2, 3);
        op.start(1);
        op.write();
        op.kill(op.leader());
        op.write();
    }

    /** A new server first runs as an observer. It then takes the place of a voter, with a full stop. */
    private static void promoteAnObserver(Operator op) throws IOException {
        op.setObserver(4, true);
        op.setMembers(1, 2, 3, 4);
        op.start(2, 3, 4);
        op.write();
        op.stopAll();
        op.setObserver(4, false);
        op.setMembers(2, 3, 4);
        op.start(3, 4);
    }

    /** Two servers are down for long, so the third runs standalone. They return with their old data. */
    private static void shrinkToStandaloneAndGrowAgain(Operator op) throws IOException {
        op.setStandalone(1);
        op.start(1);
        op.write();
        op.stop(1);
        op.setMembers(1, 2, 3);
        op.startTwoThenTheThird(1, 2, 3);
    }

    /** A server that has always been standalone gets a server list with two empty hosts. */
    private static void standaloneToEnsemble(Operator op) throws IOException {
        op.start(4);
        op.write();
        op.stop(4);
        op.setMembers(4, 5, 6);
        if (op.startIsRefused(Refusal.EMPTY_VOTERS, 4, 5)) {
            op.runPaddock(5, "init", "--force", "--myid=5");
            op.start(4, 5);
        }
        op.start(6);
    }

    /** Two servers have corrupt files. The operator erases both, so that they fetch the data of the third. */
    private static void eraseTwoServersAndResync(Operator op) throws IOException {
        op.files(2).erase();
        op.files(3).erase();
        if (op.startIsRefused(Refusal.EMPTY_VOTERS, 1, 2)) {
            op.runPaddock(2, "init", "--force", "--myid=2");
            op.start(1, 2);
        }
        op.start(3);
    }
}
