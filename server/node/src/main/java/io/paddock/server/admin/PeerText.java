package io.paddock.server.admin;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.zab.history.HistoryReport;
import io.paddock.server.zab.history.RecoveryProgress;

/** The word {@code peer}, which is ours: where the ensemble stands, as this member sees it. */
final class PeerText {

    private PeerText() {}

    static String peer(EnsembleView view) {
        StringBuilder text = new StringBuilder();
        text.append("Epoch: ").append(view.epoch()).append('\n');
        text.append("Leader: ").append(view.leader()).append('\n');
        if (view.votersInSync() == 0) {
            text.append("Behind: ").append(transactions(view.behind())).append('\n');
        } else {
            text.append("Quorum: ")
                    .append(view.votersInSync())
                    .append(" of ")
                    .append(view.voters())
                    .append(" voters in sync\n");
        }
        if (view.master() != view.leader()) {
            text.append("Observer master: ").append(view.master()).append('\n');
        }
        view.members().forEach(member -> text.append(line(member)));
        return text.toString();
    }

    /** What {@code paddock status} needs to find the other servers, also without a quorum. */
    static String directions(ServerConfig config, MemberView member) {
        StringBuilder text = new StringBuilder();
        Ensemble members = config.ensemble() == null ? null : member.members();
        if (members != null) {
            text.append(history(member.history()));
            text.append("Id: ").append(config.serverId()).append('\n');
            EnsembleText.write(members).lines().forEach(line -> text.append("Membership: " + line + "\n"));
            Long lagMs = member.observerLagMs();
            text.append(lagMs == null ? "" : "Observer lag: " + lagMs + " ms\n");
        }
        if (!config.admin().commandUrl().equals(Keys.ADMIN_URL.fallback())) {
            text.append("Command path: ").append(config.admin().commandUrl()).append('\n');
        }
        return text.toString();
    }

    /** What {@code paddock recover} compares. The report may be null. */
    private static String history(HistoryReport report) {
        return report == null
                ? ""
                : "Current epoch: " + report.end().epoch() + "\nLast logged zxid: 0x"
                        + Long.toHexString(report.end().zxid()) + "\nHighest epoch: " + report.highestEpoch()
                        + "\nRecovered epoch: " + report.recoveredEpoch() + "\n"
                        + (report.recoveryStamp() == 0 ? "" : "Recovery stamp: " + report.recoveryStamp() + "\n")
                        + (report.cutoff() == null
                                ? ""
                                : "Recovery cutoff: " + report.cutoff().text() + "\n")
                        + progress(report.progress());
    }

    private static String progress(RecoveryProgress progress) {
        if (progress == null) {
            return "";
        }
        return "Recovery state: " + progress.state() + "\n"
                + (progress.usualVoters().isEmpty() ? "" : "Usual voters: " + progress.usualVoters() + "\n");
    }

    private static String line(EnsembleView.Member member) {
        String progress = switch (member.progress()) {
            case ABSENT -> "not connected";
            case SYNCHRONIZES -> "is brought up to date";
            case SERVES -> member.voter() ? transactions(member.behind()) + " behind" : "serves";
        };
        return "Server " + member.sid() + ": " + (member.voter() ? "follower" : "observer") + ", " + progress + "\n";
    }

    private static String transactions(long count) {
        return count + (count == 1 ? " transaction" : " transactions");
    }
}
