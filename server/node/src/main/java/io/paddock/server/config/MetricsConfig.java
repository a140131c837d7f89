package io.paddock.server.config;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Problem.Kind;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;

/**
 * Where metrics go besides {@code mntr}. The class names of the original's providers are kept as names of ours.
 *
 * @param httpHost bind address of the Prometheus endpoint, and {@code httpPort} its plaintext port, or -1 for none
 * @param https null without a usable {@code metricsProvider.httpsPort}
 * @param jvmInfo the endpoint also tells about the JVM and the process
 * @param totalNames the endpoint shows each counter a second time, with {@code _total} behind its name
 * @param versionInMntr the four-letter command {@code mntr} has the line {@code zk_paddock_version}
 * @param address bind address of {@code metricsPort}, and {@code port} its number, or -1 if it is not set
 */
public record MetricsConfig(
        Provider provider,
        String httpHost,
        int httpPort,
        MetricsTlsConfig https,
        boolean jvmInfo,
        boolean totalNames,
        boolean versionInMntr,
        String address,
        int port) {

    private static final int NO_PORT = -1;

    static final String DEFAULT_PROVIDER = Keys.METRICS_CLASS.fallback();

    /** Who gets the numbers. */
    public enum Provider {
        DEFAULT(DEFAULT_PROVIDER),
        PROMETHEUS("org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider"),
        NULL("org.apache.zookeeper.metrics.impl.NullMetricsProvider");

        private final String className;

        Provider(String className) {
            this.className = className;
        }

        /** The name that configurations know it by. */
        public String className() {
            return className;
        }
    }

    public boolean hasMetricsPort() {
        return port != NO_PORT;
    }

    /** Whether the provider needs a plaintext port of its own. If two keys name the same port and address, one port serves both. */
    public boolean hasProviderPort() {
        return provider == Provider.PROMETHEUS
                && httpPort != NO_PORT
                && !(httpPort == port && httpHost.equals(address))
                && !httpsTakesPlaintext();
    }

    /** Whether the provider's two ports are the same one. */
    public boolean httpsTakesPlaintext() {
        return https != null && httpPort != 0 && https.port() == httpPort;
    }

    static MetricsConfig read(Settings settings) {
        Provider provider = provider(settings);
        boolean hasPort = settings.isSet(Keys.HEALTH_PORT);
        Setting address = settings.find(Keys.HEALTH_ADDRESS);
        if (address != null && !hasPort) {
            settings.warn(
                    Kind.NO_EFFECT, address, "This key has no effect without metricsPort", "both keys, or neither");
        }
        boolean hasHttps = provider == Provider.PROMETHEUS && namesPort(settings, Keys.METRICS_HTTPS_PORT);
        int httpPort;
        if (provider != Provider.PROMETHEUS) {
            httpPort = settings.int32(Keys.METRICS_PORT);
        } else if (hasHttps && !namesPort(settings, Keys.METRICS_PORT)) {
            httpPort = NO_PORT;
        } else {
            httpPort = checkedPort(settings, Keys.METRICS_PORT);
        }
        return new MetricsConfig(
                provider,
                settings.text(Keys.METRICS_HOST),
                httpPort,
                hasHttps ? MetricsTlsConfig.read(settings, checkedPort(settings, Keys.METRICS_HTTPS_PORT)) : null,
                settings.flag(Keys.METRICS_JVM),
                settings.flag(Keys.METRICS_TOTALS),
                settings.flag(Keys.MNTR_VERSION),
                settings.text(Keys.HEALTH_ADDRESS),
                hasPort ? checkedPort(settings, Keys.HEALTH_PORT) : NO_PORT);
    }

    private static boolean namesPort(Settings settings, Key key) {
        return settings.isSet(key) && !settings.text(key).equals(String.valueOf(NO_PORT));
    }

    private static int checkedPort(Settings settings, Key key) {
        Setting at = settings.find(key);
        try {
            int port = Integer.parseInt(settings.text(key));
            if (port >= 0 && port <= Settings.PORT_MAX) {
                return port;
            }
            settings.refuse(at, "port out of range:" + port, "0 to " + Settings.PORT_MAX);
        } catch (NumberFormatException notANumber) {
            settings.refuse(at, notANumber.getMessage(), "a whole number");
        }
        return 0;
    }

    private static Provider provider(Settings settings) {
        String className = settings.text(Keys.METRICS_CLASS);
        for (Provider provider : Provider.values()) {
            if (provider.className.equals(className)) {
                return provider;
            }
        }
        settings.report(
                Problem.Severity.ERROR,
                settings.find(Keys.METRICS_CLASS),
                "Custom metrics providers are not supported; using the default provider instead of " + className,
                "the class name of ZooKeeper's default, Prometheus or null provider");
        return Provider.DEFAULT;
    }
}
