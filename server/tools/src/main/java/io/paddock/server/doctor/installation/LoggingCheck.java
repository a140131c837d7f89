package io.paddock.server.doctor.installation;

import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import io.paddock.server.runtime.logging.LogFormat;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Checks the log format, and that the server could load each class that its {@code logback.xml} names. Logback itself cannot be asked, because its
 * appenders would open files and connections. Used once, by one thread.
 */
final class LoggingCheck {

    private static final List<String> CLASS_ATTRIBUTES = List.of("class", "converterClass", "actionClass");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}:]++)(?::-([^${}]*+))?}");

    /** The appender is null for a class outside any appender. */
    private record Use(File file, String appender, String className) {}

    private final Properties properties;
    private final Report report;
    private final Set<File> files = new HashSet<>();
    private final List<Use> uses = new ArrayList<>();
    private final Map<String, String> imports = new HashMap<>();
    private final Set<String> referenced = new HashSet<>();

    private LoggingCheck(Properties properties, Report report) {
        this.properties = properties;
        this.report = report;
    }

    static void run(Path directory, ServerJvm jvm, Report report) throws IOException {
        Properties properties = jvm.properties();
        try (URLClassLoader loader = jvm.classLoader()) {
            boolean hasLogback = canLoad("ch.qos.logback.classic.LoggerContext", loader);
            String refusal = LogFormat.refusal(
                    properties.getProperty("paddock.log.format", jvm.variable("ZOO_LOG_FORMAT")), hasLogback);
            if (refusal != null) {
                jvm.reportRefusal("ZOO_LOG_FORMAT", refusal + ".", "Correct or unset the variable.", report);
            }
            File file = new File(properties
                    .getProperty("logback.configurationFile", directory + "/logback.xml")
                    .replaceFirst("^file:", ""));
            File log4j = new File(directory.toFile(), "log4j.properties");
            if (hasLogback && file.isFile()) {
                LoggingCheck check = new LoggingCheck(properties, report);
                check.read(file);
                check.reportMissingClasses(loader);
            } else if (hasLogback && log4j.isFile()) {
                report.add(
                        Severity.NOTE,
                        Check.LOGGING,
                        log4j,
                        "Paddock logs with Logback and does not read this file.",
                        "If you need its settings, put them into a logback.xml in the same directory.");
            }
        }
    }

    private void read(File file) {
        try {
            if (!files.add(file.getCanonicalFile())) {
                return;
            }
            SAXParserFactory parsers = SAXParserFactory.newDefaultInstance();
            parsers.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            parsers.newSAXParser().parse(file, new Elements(file));
        } catch (IOException | SAXException | ParserConfigurationException e) {
            report.blocker(
                    Check.LOGGING,
                    file,
                    "The file is unreadable or not well-formed XML, so the server would lose its log: "
                            + e.getMessage(),
                    "Correct the file's syntax, and make it readable for the server's user.");
        }
    }

    private void reportMissingClasses(ClassLoader loader) {
        for (Use use : uses) {
            // Logback skips an appender that nothing refers to.
            if (use.appender() != null && !referenced.contains(use.appender())) {
                continue;
            }
            if (use.className().contains("${")) {
                report.skip(
                        Check.LOGGING,
                        use.file(),
                        "The class name " + use.className() + " has a variable without a known value.",
                        "Name the class itself.");
            } else if (!canLoad(use.className(), loader)) {
                report.blocker(
                        Check.LOGGING,
                        use.file(),
                        "Paddock cannot load the class " + use.className() + ", so log output would be lost.",
                        "Put its jar and the jars that it needs into Paddock's lib directory, or remove the element.");
            }
        }
    }

    static boolean canLoad(String name, ClassLoader loader) {
        try {
            Class.forName(name, false, loader);
            return true;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** Collects the classes of one file, and follows its includes. */
    private final class Elements extends DefaultHandler {
        private final File file;
        private String appender;

        Elements(File file) {
            this.file = file;
        }

        /** Fetches no DTD and no external entity. */
        @Override
        public InputSource resolveEntity(String publicId, String systemId) {
            return new InputSource(new StringReader(""));
        }

        @Override
        public void startElement(String uri, String localName, String element, Attributes attributes) {
            switch (element) {
                case "appender" -> appender = appender == null ? value(attributes, "name") : appender;
                case "appender-ref" -> referenced.add(value(attributes, "ref"));
                case "import" -> {
                    String name = value(attributes, "class");
                    imports.put(name.substring(name.lastIndexOf('.') + 1), name);
                    return;
                }
                case "property", "variable" ->
                    properties.setProperty(value(attributes, "name"), value(attributes, "value"));
                case "include" -> {
                    File included = new File(value(attributes, "file"));
                    if (included.isFile()) {
                        read(included);
                    }
                }
                default -> {}
            }
            for (String attribute : CLASS_ATTRIBUTES) {
                String name = value(attributes, attribute);
                if (!name.isEmpty()) {
                    uses.add(new Use(file, appender, imports.getOrDefault(name, name)));
                }
            }
        }

        @Override
        public void endElement(String uri, String localName, String element) {
            if (element.equals("appender")) {
                appender = null;
            }
        }

        /** Returns the attribute with its known variables replaced; empty if it is missing. */
        private String value(Attributes attributes, String name) {
            String value = attributes.getValue(name);
            return value == null
                    ? ""
                    : VARIABLE.matcher(value.strip())
                            .replaceAll(variable -> Matcher.quoteReplacement(properties.getProperty(
                                    variable.group(1),
                                    variable.group(2) == null ? variable.group() : variable.group(2))));
        }
    }
}
