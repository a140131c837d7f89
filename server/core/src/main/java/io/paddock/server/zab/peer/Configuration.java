package io.paddock.server.zab.peer;

import io.paddock.common.OpCode;
import io.paddock.server.ensemble.BothEnsembles;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.MemberRules;
import io.paddock.server.ensemble.Quorums;
import io.paddock.server.txn.Txn;
import io.paddock.server.zab.wire.Proposal;
import java.nio.charset.StandardCharsets;

/**
 * The members as a peer knows them: those in force, and later ones if they were proposed since. As long as there are later ones,
 * whoever decides needs a quorum of both, so that nobody can decide without the others (specification, quorum protocol 3.4).
 *
 * <p>Where members may not change while servers run, only the number grows under which they are in force: servers of another make
 * number them when they are first used.
 *
 * <p>Owned by the replica thread.
 */
public final class Configuration {

    /** Null if the members do not change. */
    private final MemberRules rules;

    private Ensemble current;
    private Ensemble lastSeen;
    /** The members of the configuration file, with wildcard hosts replaced by what other servers call them. */
    private Ensemble named;

    private Quorums quorums;
    /** The latest number under which the members are in force anywhere. */
    private long version;

    private byte[] text;
    private String currentText;
    /** Grows with each change of members or of their numbers. */
    private int revision;

    private Configuration(MemberRules rules, Ensemble current, Ensemble lastSeen) {
        this.rules = rules;
        this.current = current;
        this.lastSeen = lastSeen;
        this.named = current;
        derive();
    }

    /** Members that do not change while the servers run. */
    public static Configuration fixed(Ensemble members) {
        return new Configuration(null, members, members);
    }

    /**
     * Members that may change while the servers run.
     *
     * @param proposed what was proposed when this peer was last up; the same if there was nothing
     */
    public static Configuration changeable(Ensemble current, Ensemble proposed, MemberRules rules) {
        Ensemble lastSeen = proposed.version() > current.version() ? proposed : current;
        return new Configuration(rules, current, lastSeen);
    }

    private void derive() {
        quorums = BothEnsembles.inForce(current, lastSeen);
        version = current.version();
        currentText = EnsembleText.write(current);
        text = EnsembleText.write(lastSeen).getBytes(StandardCharsets.UTF_8);
        revision++;
    }

    /** Whether members may change while the servers run. */
    public boolean changeable() {
        return rules != null;
    }

    /** The rules that a change must follow. */
    public MemberRules rules() {
        return rules;
    }

    public Ensemble current() {
        return current;
    }

    /** The members that were proposed last; those in force if none were since. */
    public Ensemble lastSeen() {
        return lastSeen;
    }

    /** Whether later members were proposed than those in force. */
    public boolean changes() {
        return lastSeen.version() > current.version();
    }

    /** By whom is decided now. */
    public Quorums quorums() {
        return quorums;
    }

    /** Whether that text says just what is in force. */
    public boolean isCurrent(String members) {
        return members.equals(currentText);
    }

    /** What this peer claims as a learner: a leader that knows less than others do would send it away for more. */
    public long ownVersion() {
        return current.version();
    }

    /** The latest under which the members are in force anywhere, as far as is known. */
    public long version() {
        return version;
    }

    /** What NEWLEADER carries: the last seen ones, which its quorum completes. */
    public byte[] text() {
        return text;
    }

    /** What {@code /zookeeper/config} shows: those in force. */
    public byte[] currentText() {
        return changes() ? currentText.getBytes(StandardCharsets.UTF_8) : text;
    }

    /** Another number than when it was asked last means other members, or other numbers for them. */
    public int revision() {
        return revision;
    }

    /**
     * Whether that server follows without a vote. Who is to have one acknowledges already, or there might never be a quorum of the
     * proposed ones. Who is not named acknowledges too, and is counted nowhere.
     */
    public boolean observes(long sid) {
        return current.peer(sid) != null && !quorums.isVoter(sid);
    }

    /** Another member has this configuration. A server whose own line says 0.0.0.0 learns its host name from it. */
    public void learnHosts(Ensemble theirs) {
        if (current.version() == 0) {
            named = named.withHostsOf(theirs);
        }
    }

    /** The members under their first version. All servers will adopt them, so wildcard hosts are replaced where possible. */
    public Ensemble firstVersion(long first) {
        return current.withHostsOf(named).withVersion(first);
    }

    /** Some servers have these members under that number. Does nothing unless it is later. */
    public void isInForceAs(long other) {
        if (!changeable() && other > version) {
            version = other;
            text = EnsembleText.write(current.withVersion(other)).getBytes(StandardCharsets.UTF_8);
        }
    }

    /** A transaction is in the log. If it changes the members they count from here on, also before it is committed. */
    public void onAppended(Proposal proposal, EnsembleEffects effects) {
        if (changeable() && proposal.txn().header().type() == OpCode.RECONFIG) {
            seen(proposedBy(proposal), effects);
        }
    }

    private static Ensemble proposedBy(Proposal proposal) {
        byte[] members = ((Txn.SetData) proposal.txn().txn()).data();
        return EnsembleText.read(new String(members, StandardCharsets.UTF_8)).withVersion(proposal.zxid());
    }

    /** These were proposed last, whatever was seen before: what a leader does not know of was never decided. */
    public void seen(Ensemble proposed, EnsembleEffects effects) {
        if (changeable() && !proposed.equals(lastSeen)) {
            change(current, proposed.version() > current.version() ? proposed : current, effects);
        }
    }

    /** These are proposed somewhere. Does nothing unless they are later than all that is known here. */
    public void propose(Ensemble proposed, EnsembleEffects effects) {
        if (proposed.version() > lastSeen.version()) {
            seen(proposed, effects);
        }
    }

    /**
     * What was proposed behind that transaction was cut off, or was written down before a power failure and not yet in the log. This
     * server has not acknowledged it, so nobody counts on it.
     */
    public void onLogEnds(long zxid, EnsembleEffects effects) {
        if (changes() && lastSeen.version() > zxid) {
            change(current, current, effects);
        }
    }

    /** A quorum of both has agreed to these, or has had them in force before. Does nothing unless they are later. */
    public void activate(Ensemble agreed, EnsembleEffects effects) {
        if (changeable() && agreed.version() > current.version()) {
            change(agreed, changes() && lastSeen.version() > agreed.version() ? lastSeen : agreed, effects);
        }
    }

    private void change(Ensemble newCurrent, Ensemble newLastSeen, EnsembleEffects effects) {
        current = newCurrent;
        lastSeen = newLastSeen;
        derive();
        effects.configured(this);
    }

    @Override
    public String toString() {
        return changes() ? current + ", proposed " + lastSeen : current.toString();
    }
}
