package io.paddock.server.doctor.installation;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import java.nio.file.Path;
import java.util.Set;

/**
 * Converts the configuration parser's problems to findings of the doctor's report. It omits the values, because a misspelled key can hold a
 * secret.
 */
final class ConfigProblems {

    private static final Set<String> CLASS_KEYS = Set.of(
            Keys.METRICS_CLASS.name(),
            Keys.AUDIT_CLASS.name(),
            Keys.SERVER_CNXN_FACTORY.name(),
            Keys.TLS_SCHEME.name());

    private ConfigProblems() {}

    static void report(Problem problem, Path file, Report report) {
        String key = problem.key() == null ? "" : problem.key().replaceFirst("^zookeeper\\.", "");
        String subject = subject(problem, file);
        String message = problem.text() + (problem.text().matches("(?s).*[.?!]") ? "" : ".");
        String remedy =
                problem.expected() == null ? "Correct or remove the setting." : "Expected " + problem.expected() + ".";
        if (CLASS_KEYS.contains(key) && problem.severity().compareTo(Problem.Severity.WARN) < 0) {
            report.blocker(Check.CUSTOM_PROVIDER, subject, message, remedy);
        } else if (problem.severity().refuses()) {
            report.blocker(Check.CONFIG, subject, message, remedy);
        } else if (problem.kind() == Problem.Kind.TLS_UNUSABLE) {
            report.blocker(Check.TLS, subject, message, remedy);
        } else if (problem.severity() != Problem.Severity.INFO) {
            boolean ignored = problem.kind() == Problem.Kind.NO_EFFECT;
            boolean voters = problem.kind() == Problem.Kind.VOTER_COUNT;
            report.warning(
                    ignored ? Check.NO_EFFECT : voters ? Check.VOTERS : Check.CONFIG,
                    subject,
                    message,
                    voters ? "Run 3 or 5 voters, and make further servers observers." : remedy);
        } else if (!key.equals(Keys.PURGE_INTERVAL.name())) { // The server only logs that autopurge is off.
            report.add(
                    Severity.NOTE,
                    Check.NO_EFFECT,
                    subject,
                    message,
                    "Remove the setting once you no longer need to roll back.");
        }
    }

    private static String subject(Problem problem, Path file) {
        Setting at = problem.at();
        if (at == null || at.key() == null) {
            return file.toString();
        } else if (at.source().equals("-D")) {
            return "-D" + at.key();
        }
        return at.source() + (at.line() > 0 ? ":" + at.line() : "") + (at.mayBeSecretLine() ? "" : " " + at.key());
    }
}
