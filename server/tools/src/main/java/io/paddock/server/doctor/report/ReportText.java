package io.paddock.server.doctor.report;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats a report as human-readable text. */
public final class ReportText {

    /** Matches the characters that are escaped. File names, znode names and responses could otherwise forge a line or control the terminal. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}]");

    private ReportText() {}

    public static String of(Report report) {
        List<String> lines = new ArrayList<>();
        lines.add("Checked " + report.target());
        report.summary().forEach(sentence -> lines.add("  " + sentence));
        lines.addAll(entries(report));
        lines.addAll(List.of("", result(report)));
        return lines.stream().map(ReportText::printable).collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns the lines of the findings and the skipped checks, each after an empty line. The caller must escape them. */
    public static List<String> entries(Report report) {
        List<String> lines = new ArrayList<>();
        for (Finding finding : report.findings()) {
            String heading = finding.severity() + " [" + finding.check().id() + "] " + finding.subject();
            lines.addAll(List.of("", heading, "  " + finding.message(), "  Remedy: " + finding.remedy()));
        }
        for (Report.Skipped skipped : report.skipped()) {
            String heading = "NOT CHECKED [" + skipped.check().id() + "] " + skipped.subject();
            lines.addAll(List.of("", heading, "  " + skipped.reason(), "  To check it: " + skipped.remedy()));
        }
        return lines;
    }

    private static String result(Report report) {
        List<String> counts = new ArrayList<>();
        for (Severity severity : Severity.values()) {
            long count = report.findings().stream()
                    .filter(finding -> finding.severity() == severity)
                    .count();
            if (count > 0) {
                counts.add(count + " " + severity.id() + (count == 1 ? "" : "s"));
            }
        }
        int skipped = report.skipped().size();
        return (counts.isEmpty() ? "No problems found." : "Found " + String.join(", ", counts) + ".")
                + (skipped == 0 ? "" : " " + skipped + (skipped == 1 ? " check" : " checks") + " did not run.");
    }

    private static String printable(String line) {
        return CONTROL.matcher(line)
                .replaceAll(found -> String.format("\\\\u%04x", found.group().codePointAt(0)));
    }
}
