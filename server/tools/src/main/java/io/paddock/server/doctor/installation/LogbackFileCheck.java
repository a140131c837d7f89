package io.paddock.server.doctor.installation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.model.AppenderModel;
import ch.qos.logback.core.model.AppenderRefModel;
import ch.qos.logback.core.model.ComponentModel;
import ch.qos.logback.core.model.Model;
import ch.qos.logback.core.model.conditional.IfModel;
import ch.qos.logback.core.status.Status;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import io.paddock.server.runtime.logging.DroppedLines;
import io.paddock.server.runtime.logging.LogFallback;
import io.paddock.server.storage.recovery.DataDirs;
import java.io.File;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Reports the elements of a {@code logback.xml} that the server's Logback would skip, and checks that the server's log and the audit log
 * would still be written. Used once, by one thread.
 */
final class LogbackFileCheck {

    /** Logback appends this to the name of a variable that has no value. */
    private static final String UNDEFINED = "_IS_UNDEFINED";

    private final LogbackDryRun run;
    private final ClassLoader loader;
    private final Report report;

    /** The appenders that are referenced but never created, each with the file of its first reference. */
    private final Map<String, File> missingAppenders = new LinkedHashMap<>();

    /** True once a blocker has been reported. It may be the cause of missing appenders, so those are not reported separately. */
    private boolean hasBlocker;

    private LogbackFileCheck(LogbackDryRun run, ClassLoader loader, Report report) {
        this.run = run;
        this.loader = loader;
        this.report = report;
    }

    /** See {@link LogbackDryRun#of} for {@code resources}. */
    static void run(File file, ServerJvm jvm, ClassLoader loader, Function<String, File> resources, Report report) {
        try {
            new LogbackFileCheck(LogbackDryRun.of(file, jvm.logProperties(), resources), loader, report).check(file);
        } catch (JoranException e) {
            report.blocker(
                    Check.LOGGING,
                    file,
                    "The file is unreadable or not well-formed XML, so Logback would ignore it: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    "Correct the file's syntax, and make it readable for the server's user.");
        } catch (RuntimeException e) { // A wrong root element, or a malformed variable.
            report.blocker(
                    Check.LOGGING,
                    file,
                    "Logback fails on this file: " + e.getMessage() + ".",
                    "Check that the root element is <configuration>, and that each ${ has its }.");
        }
    }

    private void check(File file) {
        run.actionClasses().forEach(name -> checkClass(name, file));
        checkElement(run.elements(), file);
        for (Status status : run.loggers().getStatusManager().getCopyOfStatusList()) {
            if (status.getThrowable() instanceof JoranException) { // An included file is not XML.
                block(file, status.getMessage() + ", so Logback would ignore that file.", "Correct its syntax.");
            }
        }
        if (hasBlocker) {
            return;
        } else if (!run.unevaluated().isEmpty()) {
            report.skip(
                    Check.LOGGING,
                    file,
                    "The doctor does not evaluate " + run.unevaluated().get(0).idString()
                            + ", so it cannot tell where the log goes.",
                    "Check the server's log and audit log after the first start.");
            return;
        }
        String unwritten = unwrittenLog();
        missingAppenders.forEach((name, place) -> reportMissingAppender(name, place, unwritten));
        if (missingAppenders.isEmpty() && unwritten != null) {
            report.warning(
                    Check.LOGGING,
                    file,
                    "The " + unwritten + " has no appender, or its level is OFF. Loggers for single ZooKeeper classes"
                            + " have no effect.",
                    "Give <root> a level and an <appender-ref>, and also each logger with additivity=\"false\".");
        }
    }

    private void checkElement(Model element, File file) {
        if (element.isSkipped()) {
            return;
        }
        if (element instanceof ComponentModel component && component.getClassName() != null) {
            checkClass(run.className(component), file);
        }
        if (element instanceof IfModel condition
                && condition.getCondition() != null
                && condition.getBranchState() == null) {
            block(
                    file,
                    "Paddock's Logback does not evaluate the condition attribute, so it skips both branches of "
                            + element.idString() + ". Log output would be lost.",
                    "Keep only the branch that applies. Or replace the attribute with a <condition> element before"
                            + " the <if>, such as ch.qos.logback.core.boolex.PropertyEqualityCondition.");
        } else if (element instanceof AppenderRefModel reference && !run.hasCreated(run.value(reference.getRef()))) {
            missingAppenders.putIfAbsent(run.value(reference.getRef()), file);
        } else if (element instanceof AppenderModel appender) {
            checkLogFile(appender, file);
        }
        for (Model child : element.getSubModels()) {
            checkElement(child, Objects.requireNonNullElse(run.includedFile(element), file));
        }
    }

    private void checkClass(String name, File file) {
        if (name.contains(UNDEFINED)) {
            report.skip(
                    Check.LOGGING,
                    file,
                    "The class name " + name + " has a variable without a known value.",
                    "Name the class itself.");
        } else if (!LoggingCheck.canLoad(name, loader)) {
            block(
                    file,
                    "Paddock cannot load the class " + name + ", so log output would be lost.",
                    "Put its jar and the jars that it needs into Paddock's lib directory, or remove the element.");
        }
    }

    /** Checks only absolute paths. A relative path depends on the server's working directory, which is unknown. */
    private void checkLogFile(AppenderModel appender, File file) {
        for (Model child : appender.getSubModels()) {
            File log = new File("file".equalsIgnoreCase(child.getTag()) ? run.value(child.getBodyText()) : "");
            if (log.isAbsolute() && !log.getPath().contains(UNDEFINED) && !isWritable(log)) {
                report.warning(
                        Check.LOGGING,
                        file,
                        "This user cannot write " + log + ", the file of the appender " + appender.getName() + ".",
                        "Give the server's user that file and its directory, or name another file.");
            }
        }
    }

    private static boolean isWritable(File log) {
        return log.exists()
                ? !log.isDirectory() && log.canWrite()
                : DataDirs.isWritableOrCreatable(log.getParentFile().toPath());
    }

    private void reportMissingAppender(String name, File file, String unwritten) {
        String collision = run.loggers().getStatusManager().getCopyOfStatusList().stream()
                .map(Status::getMessage)
                .filter(message -> message.startsWith("In appender [" + name + "]"))
                .findFirst()
                .orElse(null);
        report.add(
                unwritten == null ? Severity.WARNING : Severity.BLOCKER,
                Check.LOGGING,
                file,
                "Logback would not create the appender " + name
                        + (unwritten == null ? "." : ", and the " + unwritten + " would have none.")
                        + (collision == null ? "" : " " + collision + "."),
                collision == null
                        ? "Define the appender, or remove the <appender-ref> elements that name it."
                        : "Give each appender its own file and fileNamePattern. Unused appenders count too.");
    }

    /** Returns the name of a log that would not be written, or null if both the server's log and the audit log are written. */
    private String unwrittenLog() {
        Logger server = run.loggers().getLogger(LogFallback.SERVER_LOGGER);
        if (!LogFallback.hasAppender(server) || server.getEffectiveLevel().equals(Level.OFF)) {
            return "server's log";
        }
        return LogFallback.hasAppender(run.loggers().getLogger(DroppedLines.AUDIT_LOGGER)) ? null : "audit log";
    }

    private void block(File file, String message, String remedy) {
        hasBlocker = true;
        report.blocker(Check.LOGGING, file, message, remedy);
    }
}
