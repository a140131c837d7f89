package io.paddock.server.embedded;

import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.config.parse.Problem;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configuration of an {@link EmbeddedServer}: the keys of {@code zoo.cfg}, from a file or set one by one. A value
 * from {@link #set} overrides the file, and the file overrides the system properties. System properties are only read,
 * never written.
 *
 * <p>Owned by the thread that builds it. A server keeps no reference to it.
 */
public final class Configuration {

    private static final Logger LOG = LoggerFactory.getLogger(Configuration.class);

    private final Map<String, String> values = new LinkedHashMap<>();
    private Path file;
    private boolean readsSystemProperties = true;

    /** Creates a configuration with the default values. The caller must set {@link #dataDir}. */
    public Configuration() {}

    /** Returns a configuration from a {@code zoo.cfg}. The server reads the file when it starts. */
    public static Configuration of(Path zooCfg) {
        Configuration configuration = new Configuration();
        configuration.file = zooCfg;
        return configuration;
    }

    /** Returns a configuration with these entries, as if each had been passed to {@link #set}. */
    public static Configuration of(Properties entries) {
        Configuration configuration = new Configuration();
        for (String key : entries.stringPropertyNames()) {
            configuration.set(key, entries.getProperty(key));
        }
        return configuration;
    }

    /** Sets a key of {@code zoo.cfg}, or a key that is otherwise a system property, such as {@code jute.maxbuffer}. */
    public Configuration set(String key, String value) {
        values.put(key, value);
        return this;
    }

    /** Sets {@code dataDir}, the directory in which the server stores its data. */
    public Configuration dataDir(Path directory) {
        return set("dataDir", directory.toString());
    }

    /** Sets {@code clientPort}. With 0, the operating system chooses a free port. */
    public Configuration clientPort(int port) {
        return set("clientPort", Integer.toString(port));
    }

    /** Makes this configuration ignore the JVM's system properties. */
    public Configuration withoutSystemProperties() {
        readsSystemProperties = false;
        return this;
    }

    /** Reads and validates the configuration. Throws an {@link InvalidConfiguration} that lists all errors. */
    ServerConfig read() {
        Properties properties = new Properties();
        if (readsSystemProperties) {
            System.getProperties().stringPropertyNames().forEach(name -> {
                String value = System.getProperty(name);
                if (value != null) {
                    properties.setProperty(name, value);
                }
            });
        }
        ConfigResult result = ServerConfigReader.read(file, values, properties);
        if (result instanceof ConfigResult.Accepted accepted) {
            for (Problem problem : result.problems()) {
                if (problem.severity() == Problem.Severity.INFO) {
                    LOG.info("{}", problem.sentence());
                } else {
                    LOG.warn("{}", problem.sentence());
                }
            }
            return accepted.config();
        }
        throw new InvalidConfiguration(result.problems());
    }
}
