package io.paddock.server.doctor.report;

import io.paddock.client.cli.output.Json;
import java.util.List;
import java.util.Map;

/** Formats a report for scripts, as one JSON object in ASCII. */
public final class ReportJson {

    private record Document(
            String target,
            int exitCode,
            List<String> summary,
            Map<String, Long> figures,
            List<Found> findings,
            List<NotChecked> notChecked) {}

    private record Found(String severity, String check, String subject, String message, String remedy) {}

    private record NotChecked(String check, String subject, String message, String remedy) {}

    private ReportJson() {}

    public static String of(Report report) {
        return Json.asciiIndented(document(report));
    }

    /** Returns the same object as a value, for the JSON of another command. */
    public static Record document(Report report) {
        List<Found> findings = report.findings().stream()
                .map(each -> new Found(
                        each.severity().id(), each.check().id(), each.subject(), each.message(), each.remedy()))
                .toList();
        List<NotChecked> skipped = report.skipped().stream()
                .map(each -> new NotChecked(each.check().id(), each.subject(), each.reason(), each.remedy()))
                .toList();
        return new Document(report.target(), report.exitCode(), report.summary(), report.figures(), findings, skipped);
    }
}
