package io.paddock.server.runtime.member;

import io.paddock.server.admin.EnsembleView;
import io.paddock.server.admin.EnsembleView.Member;
import io.paddock.server.admin.EnsembleView.Progress;
import io.paddock.server.admin.LearnerView;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.peerport.quorum.LearnerLink;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.leader.Followership;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Puts what a role knows of its ensemble in the words of operators. */
final class EnsembleViews {

    private EnsembleViews() {}

    static EnsembleView ofLearner(Ensemble ensemble, InSync learner) {
        int voters = ensemble.voters().size();
        List<Member> observers = learner.followership().learners().stream()
                .map(observer -> member(ensemble, observer))
                .sorted(Comparator.comparingLong(Member::sid))
                .toList();
        return new EnsembleView(
                learner.epoch(), learner.leaderSid(), learner.master().sid(), learner.behind(), voters, 0, observers);
    }

    /** With observer masters a leader knows nothing of the observers that have not come to itself. */
    static EnsembleView ofLeader(
            long sid, Ensemble ensemble, long epoch, Followership followership, boolean observerMasters) {
        Map<Long, Member> members = new TreeMap<>();
        for (Peer peer : ensemble.peers()) {
            if (peer.sid() != sid && (peer.voter() || !observerMasters)) {
                members.put(peer.sid(), new Member(peer.sid(), ensemble.isVoter(peer.sid()), Progress.ABSENT, 0));
            }
        }
        for (Followership.Standing learner : followership.learners()) {
            members.put(learner.sid(), member(ensemble, learner));
        }
        int inSync = 1;
        for (Member member : members.values()) {
            inSync += member.voter() && member.progress() == Progress.SERVES ? 1 : 0;
        }
        int voters = ensemble.voters().size();
        return new EnsembleView(epoch, sid, 0, voters, inSync, List.copyOf(members.values()));
    }

    static List<LearnerView> ofLinks(List<LearnerLink> links, long wallMs) {
        return links.stream()
                .sorted(Comparator.comparingLong(LearnerLink::sid))
                .map(link -> new LearnerView(
                        link.sid(),
                        link.observer(),
                        link.remote(),
                        link.localPort(),
                        wallMs - link.ageMs(),
                        link.queuedPackets(),
                        link.queuedBytes(),
                        link.counts().received(),
                        link.counts().sent(),
                        link.counts().requests(),
                        link.counts().lastZxid()))
                .toList();
    }

    private static Member member(Ensemble ensemble, Followership.Standing learner) {
        Progress progress = learner.serves() ? Progress.SERVES : Progress.SYNCHRONIZES;
        boolean voter = learner.follower() && ensemble.isVoter(learner.sid());
        return new Member(learner.sid(), voter, progress, learner.behind());
    }
}
