package io.paddock.server.command.trial;

import io.paddock.server.doctor.installation.InstallationDoctor;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import java.io.IOException;
import java.util.Map;

/**
 * The doctor's findings on the member's configuration. An observer that serves does not show that Paddock could replace the member: it
 * lacks some of the member's settings, and it starts without a provider that it cannot load.
 */
record MemberCheck(Report report) {

    static final String FAILURE =
            "Paddock cannot replace the member with these settings. Fix the blockers and host names above.";

    /** Reads the trial's files again, so that the operator's corrections count. */
    static MemberCheck run(TrialDirectory directory, Map<String, String> environment)
            throws IOException, InterruptedException {
        return new MemberCheck(InstallationDoctor.checkCopy(directory.config(), directory.memberOnly(), environment));
    }

    /** The doctor only warns of a name, because a stopped server may have none. A trial has a running ensemble. */
    boolean fails() {
        return report.hasBlocker() || report.hasFinding(Check.DNS);
    }

    /** Returns 0 if the configuration is unusable. */
    int maxBufferBytes() {
        return report.figures()
                .getOrDefault(InstallationDoctor.MAX_BUFFER_FIGURE, 0L)
                .intValue();
    }
}
