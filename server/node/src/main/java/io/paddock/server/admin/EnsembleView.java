package io.paddock.server.admin;

import java.util.List;

/**
 * The ensemble as one of its members sees it while it serves.
 *
 * @param leader its number
 * @param master whom this server gets its transactions from: the leader, or an observer master
 * @param behind how many transactions that the leader has proposed this server has not applied; 0 for the leader
 * @param voters how many the configuration names
 * @param votersInSync how many of them the leader counts on, itself included; 0 unless this server is the leader
 * @param members the learners that have come to this server, and at the leader those that should
 */
public record EnsembleView(
        long epoch, long leader, long master, long behind, int voters, int votersInSync, List<Member> members) {

    /** Of a server that has no observer master. */
    public EnsembleView(long epoch, long leader, long behind, int voters, int votersInSync, List<Member> members) {
        this(epoch, leader, leader, behind, voters, votersInSync, members);
    }

    /** How far a member is. */
    public enum Progress {
        /** There is no connection. */
        ABSENT,
        /** It is being brought up to date. */
        SYNCHRONIZES,
        SERVES
    }

    /**
     * Another member, as the leader sees it.
     *
     * @param behind how many transactions it has not acknowledged; 0 for an observer, which acknowledges none
     */
    public record Member(long sid, boolean voter, Progress progress, long behind) {}
}
