package io.paddock.server.command.inspect;

import io.paddock.common.Zxid;
import io.paddock.server.command.inspect.Inspection.State;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of comparing several servers' directories to find the newest data. After a loss of quorum, the server with that data is the
 * best <em>survivor</em>: the server on which to run {@code paddock recover}.
 *
 * @param newest the usable directories with the highest epoch and zxid; empty if none is usable
 * @param newerButUnusable corrupt or quarantined directories that contain later transactions than {@code newest}
 */
record Survivor(List<Inspection> newest, List<Inspection> newerButUnusable, List<Inspection> missing) {

    static Survivor among(List<Inspection> inspections) {
        List<Inspection> usable = inspections.stream()
                .filter(each -> each.state() == State.USABLE)
                .toList();
        Inspection best = usable.stream().max(Inspection.BY_AGE).orElse(null);
        long bestZxid = best == null ? -1 : best.lastZxid();
        return new Survivor(
                usable.stream()
                        .filter(each -> Inspection.BY_AGE.compare(each, best) == 0)
                        .toList(),
                Stream.concat(
                                inspections.stream().filter(each -> each.state() != State.USABLE),
                                inspections.stream().flatMap(each -> each.quarantines().stream()))
                        .filter(each -> each.highestZxid() > bestZxid)
                        .toList(),
                inspections.stream()
                        .filter(each -> each.state() == State.MISSING)
                        .toList());
    }

    List<String> sentences() {
        String choice = newest.isEmpty()
                ? "No directory has usable data."
                : "The newest data is in " + String.join(" and in ", names()) + ": epoch "
                        + newest.get(0).epoch() + ", zxid "
                        + Zxid.toHex(newest.get(0).lastZxid()) + ".";
        List<String> sentences = new ArrayList<>(List.of(choice));
        newerButUnusable.forEach(each -> sentences.add(each.name() + " is corrupt or quarantined, but its files reach "
                + Zxid.toHex(each.highestZxid()) + ". Keep them, and see docs/runbooks/corrupt-data.md."));
        missing.forEach(each -> sentences.add(each.name() + " could not be compared, and may have newer data."));
        return sentences;
    }

    List<String> names() {
        return newest.stream().map(Inspection::name).toList();
    }
}
