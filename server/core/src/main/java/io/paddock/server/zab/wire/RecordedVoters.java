package io.paddock.server.zab.wire;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The member lists that may have committed the latest transactions after a recovery (a run of {@code paddock recover}). A new leader needs
 * followers from each of these lists; see {@code VoterGuard}. A server keeps the lists in its data directory. A leader appends them to its
 * own member list in NEWLEADER as comments, which ZooKeeper skips.
 *
 * @param recovery a hash that identifies the recovery ({@code RecoveryId.fingerprint}). The lists do not apply to any other history, such
 *     as one that an operator has restored.
 * @param lists the member lists, with the leader's own list last. The other lists are present only until that leader is known to be
 *     established. Empty once the recovery has ended.
 * @param usual the list from before the first {@code paddock recover}, or null if it is unknown.
 * @param cutoff the data loss that the operator has accepted; null unless {@code paddock recover} has written this record. It matters only
 *     until the recovery has a leader.
 */
public record RecordedVoters(int recovery, List<Ensemble> lists, Ensemble usual, RecoveryCutoff cutoff) {

    public static final RecordedVoters NONE = new RecordedVoters(0, List.of());

    private static final String RECOVERY = "recovery=";
    private static final String COMMENT = "#voters ";
    private static final String USUAL = "#usual ";

    public RecordedVoters {
        lists = List.copyOf(lists);
    }

    public RecordedVoters(int recovery, List<Ensemble> lists) {
        this(recovery, lists, null, null);
    }

    public static RecordedVoters ended(int recovery) {
        return new RecordedVoters(recovery, List.of());
    }

    public boolean hasEnded() {
        return recovery != 0 && lists.isEmpty();
    }

    /** Throws {@link MalformedRecord}. */
    public static RecordedVoters read(String text) {
        List<String> parts = List.of(text.replace("\r", "").strip().split("\n\n", -1));
        if (parts.size() < 2 || !parts.get(0).matches(RECOVERY + "[0-9]{1,9}")) {
            throw new MalformedRecord("expected " + RECOVERY + "NUMBER, an empty line and a member list");
        }
        List<Ensemble> lists = parts.stream().skip(1).map(EnsembleText::read).toList();
        if (lists.stream().anyMatch(list -> list.voters().isEmpty())) {
            throw new MalformedRecord("a member list has no voter");
        }
        String usual = uncomment(text, USUAL);
        return new RecordedVoters(
                Integer.parseInt(parts.get(0).substring(RECOVERY.length())),
                lists,
                usual.isEmpty() ? null : EnsembleText.read(usual),
                RecoveryCutoff.find(text));
    }

    public String text() {
        return lists.stream()
                        .map(EnsembleText::write)
                        .collect(Collectors.joining("\n\n", RECOVERY + recovery + "\n\n", ""))
                + (usual == null ? "" : comment(EnsembleText.write(usual), USUAL))
                + "\n"
                + (cutoff == null ? "" : cutoff.toComment());
    }

    /** Returns {@link #NONE} if the member list has no such comments. Throws {@link MalformedRecord}. */
    public static RecordedVoters fromComments(String members) {
        String text = uncomment(members, COMMENT);
        return text.isEmpty() ? NONE : read(text);
    }

    public String toComments() {
        return lists.isEmpty() ? "" : comment(text(), COMMENT);
    }

    private static String comment(String text, String prefix) {
        return text.lines().map(line -> "\n" + prefix + line).collect(Collectors.joining());
    }

    private static String uncomment(String text, String prefix) {
        return text.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .collect(Collectors.joining("\n"));
    }
}
