package io.paddock.server.zab.wire;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The member lists under which a recovered history may have had its latest commits. A server keeps them in its data directory. A leader appends them to
 * the list in NEWLEADER as comments, which ZooKeeper and earlier releases skip.
 *
 * @param recovery the fingerprint of the recovery. Beside any other history, such as one that an operator has put back, the lists mean nothing
 * @param lists the leader's own list is the last. There are others only until that leader is known to be established
 * @param cutoff null unless {@code paddock recover} has made this record. It matters only until the recovery has a leader
 */
public record RecordedVoters(int recovery, List<Ensemble> lists, RecoveryCutoff cutoff) {

    public static final RecordedVoters NONE = new RecordedVoters(0, List.of());

    private static final String RECOVERY = "recovery=";
    private static final String COMMENT = "#voters ";

    public RecordedVoters {
        lists = List.copyOf(lists);
    }

    public RecordedVoters(int recovery, List<Ensemble> lists) {
        this(recovery, lists, null);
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
        return new RecordedVoters(
                Integer.parseInt(parts.get(0).substring(RECOVERY.length())), lists, RecoveryCutoff.find(text));
    }

    public String text() {
        return lists.stream()
                        .map(EnsembleText::write)
                        .collect(Collectors.joining("\n\n", RECOVERY + recovery + "\n\n", "\n"))
                + (cutoff == null ? "" : cutoff.toComment());
    }

    /** Returns {@link #NONE} if the member list has no such comments. Throws {@link MalformedRecord}. */
    public static RecordedVoters fromComments(String members) {
        String text = members.lines()
                .filter(line -> line.startsWith(COMMENT))
                .map(line -> line.substring(COMMENT.length()))
                .collect(Collectors.joining("\n"));
        return text.isEmpty() ? NONE : read(text);
    }

    public String toComments() {
        return lists.isEmpty()
                ? ""
                : text().lines().map(line -> "\n" + COMMENT + line).collect(Collectors.joining());
    }
}
