package io.paddock.server.command.inspect;

import io.paddock.common.Zxid;
import io.paddock.server.command.inspect.Inspection.DataFile;
import io.paddock.server.command.inspect.Inspection.Finding;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Table;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.space.SizeText;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Formats inspections as text and as JSON. */
final class InspectionReport {

    private InspectionReport() {}

    static void print(List<Inspection> inspections, Terminal terminal) {
        Table summary = new Table("DIRECTORY", "STATE", "EPOCH", "LAST ZXID", "LAST WRITE");
        for (Inspection inspection : inspections) {
            printDetails(inspection, terminal);
            terminal.println();
            addSummary(summary, inspection, state(inspection));
            inspection.quarantines().forEach(folder -> addSummary(summary, folder, "set aside, " + state(folder)));
        }
        summary.print(terminal);
        if (inspections.size() > 1) {
            terminal.println();
            Survivor.among(inspections).sentences().forEach(terminal::println);
        }
    }

    private static void addSummary(Table summary, Inspection inspection, String state) {
        summary.add(
                inspection.name(), state, number(inspection.epoch()), zxid(inspection.lastZxid()), time(inspection));
    }

    private static void printDetails(Inspection inspection, Terminal terminal) {
        boolean isSplit =
                !inspection.directories().logs().equals(inspection.directories().snapshots());
        terminal.println(inspection.directories().snapshots()
                + (isSplit ? ", with logs in " + inspection.directories().logs() : ""));
        if (inspection.state() != Inspection.State.MISSING) {
            terminal.println("currentEpoch "
                    + Objects.toString(number(inspection.epochs().current()), "none") + ", acceptedEpoch "
                    + Objects.toString(number(inspection.epochs().accepted()), "none"));
        }
        Table table =
                new Table("FILE", "SIZE", "LAST ZXID", "TRANSACTIONS", "STATE").alignRight("SIZE", "TRANSACTIONS");
        for (DataFile file : inspection.files()) {
            table.add(
                    file.name(),
                    SizeText.of(file.bytes()),
                    zxid(file.lastZxid()),
                    number(file.transactions()),
                    file.state());
        }
        if (!inspection.files().isEmpty()) {
            table.print(terminal);
        }
        for (Finding finding : inspection.findings()) {
            terminal.println(severity(finding).toUpperCase(Locale.ROOT) + ": " + finding.text());
        }
    }

    static Map<String, Object> fields(List<Inspection> inspections) {
        Survivor survivor = Survivor.among(inspections);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("newest", survivor.names());
        fields.put(
                "newer_but_unusable",
                survivor.newerButUnusable().stream().map(Inspection::name).toList());
        fields.put(
                "directories",
                inspections.stream().map(InspectionReport::directoryFields).toList());
        return fields;
    }

    private static Map<String, Object> directoryFields(Inspection inspection) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", inspection.name());
        fields.put("snapshot_directory", inspection.directories().snapshots().toString());
        fields.put("log_directory", inspection.directories().logs().toString());
        fields.put("state", state(inspection));
        fields.put("epoch", number(inspection.epoch()));
        fields.put("last_zxid", zxid(inspection.lastZxid()));
        fields.put("last_write", time(inspection));
        fields.put("current_epoch", number(inspection.epochs().current()));
        fields.put("accepted_epoch", number(inspection.epochs().accepted()));
        fields.put(
                "files",
                inspection.files().stream().map(InspectionReport::fileFields).toList());
        fields.put(
                "findings",
                inspection.findings().stream()
                        .map(InspectionReport::findingFields)
                        .toList());
        fields.put(
                "quarantines",
                inspection.quarantines().stream()
                        .map(InspectionReport::directoryFields)
                        .toList());
        return fields;
    }

    private static Map<String, Object> fileFields(DataFile file) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", file.name());
        fields.put("bytes", file.bytes());
        fields.put("last_zxid", zxid(file.lastZxid()));
        fields.put("transactions", number(file.transactions()));
        fields.put("state", file.state());
        return fields;
    }

    private static Map<String, Object> findingFields(Finding finding) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("severity", severity(finding));
        fields.put("text", finding.text());
        return fields;
    }

    private static String severity(Finding finding) {
        return finding.severity() == Exit.OK
                ? "note"
                : finding.severity().name().toLowerCase(Locale.ROOT);
    }

    private static String state(Inspection inspection) {
        return inspection.state().name().toLowerCase(Locale.ROOT);
    }

    private static String time(Inspection inspection) {
        return inspection.lastTimeMs() <= 0
                ? null
                : Instant.ofEpochMilli(inspection.lastTimeMs()).toString();
    }

    private static String zxid(long zxid) {
        return zxid < 0 ? null : Zxid.toHex(zxid);
    }

    private static Long number(long value) {
        return value < 0 ? null : value;
    }
}
