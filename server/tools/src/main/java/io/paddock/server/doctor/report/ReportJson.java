package io.paddock.server.doctor.report;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;

/** Formats a report for scripts, as one JSON object in ASCII. */
public final class ReportJson {

    private ReportJson() {}

    public static String of(Report report) {
        StringWriter text = new StringWriter();
        JsonFactory factory =
                JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
        try (JsonGenerator json = factory.createGenerator(text).useDefaultPrettyPrinter()) {
            json.writeStartObject();
            json.writeStringField("target", report.target());
            json.writeNumberField("exitCode", report.exitCode());
            json.writeArrayFieldStart("summary");
            for (String sentence : report.summary()) {
                json.writeString(sentence);
            }
            json.writeEndArray();
            json.writeObjectFieldStart("figures");
            for (Map.Entry<String, Long> figure : report.figures().entrySet()) {
                json.writeNumberField(figure.getKey(), figure.getValue());
            }
            json.writeEndObject();
            json.writeArrayFieldStart("findings");
            for (Finding finding : report.findings()) {
                json.writeStartObject();
                json.writeStringField("severity", finding.severity().id());
                writeRest(json, finding.check(), finding.subject(), finding.message(), finding.remedy());
            }
            json.writeEndArray();
            json.writeArrayFieldStart("notChecked");
            for (Report.Skipped skipped : report.skipped()) {
                json.writeStartObject();
                writeRest(json, skipped.check(), skipped.subject(), skipped.reason(), skipped.remedy());
            }
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text + "\n";
    }

    private static void writeRest(JsonGenerator json, Check check, String subject, String message, String remedy)
            throws IOException {
        json.writeStringField("check", check.id());
        json.writeStringField("subject", subject);
        json.writeStringField("message", message);
        json.writeStringField("remedy", remedy);
        json.writeEndObject();
    }
}
