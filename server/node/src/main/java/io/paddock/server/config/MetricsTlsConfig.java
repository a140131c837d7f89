package io.paddock.server.config;

import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.keys.TlsKeys;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import java.util.List;

/** The settings for the HTTPS port of the Prometheus metrics provider. */
public record MetricsTlsConfig(int port, TlsSettings tls) {

    private static final String NOT_OPENED = "; metricsProvider.httpsPort is not opened";

    /**
     * Returns null, with a warning, if the key store or the trust store is unusable. The server still starts, because ZooKeeper 3.9 ignores
     * these keys. The port never falls back to plaintext.
     */
    static MetricsTlsConfig read(Settings settings, int port) {
        try {
            TlsSettings tls = TlsSettings.read(TlsKeys.METRICS, name -> value(settings, name), false);
            List<TlsProblem> problems = problems(tls);
            problems.forEach(problem -> warn(settings, problem));
            return problems.isEmpty() ? new MetricsTlsConfig(port, tls) : null;
        } catch (TlsProblem problem) {
            warn(settings, problem);
            return null;
        }
    }

    private static String value(Settings settings, String name) {
        if (name.equals(TlsKeys.METRICS + "clientAuth")) {
            // A misspelled value must not switch the check off.
            if (!isFalse(settings, Keys.METRICS_NEED_CERTIFICATE)) {
                return "need";
            }
            return isFalse(settings, Keys.METRICS_WANT_CERTIFICATE) ? "none" : "want";
        }
        Key key = Keys.named(name);
        return key == null ? null : settings.text(key);
    }

    private static boolean isFalse(Settings settings, Key key) {
        String value = settings.text(key);
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            settings.warn(key, "This is not a boolean; using true", "true or false");
        }
        return value.equalsIgnoreCase("false");
    }

    private static List<TlsProblem> problems(TlsSettings tls) {
        if (tls.keyStore() == null) {
            return List.of(new TlsProblem(
                    TlsKeys.METRICS + "keyStore.location",
                    "HTTPS requires a certificate",
                    "a store with the private key and the certificate of this server"));
        } else if (tls.trustStore() == null && tls.clientCertificate() == TlsSettings.ClientCertificate.NEED) {
            return List.of(new TlsProblem(
                    TlsKeys.METRICS + "trustStore.location",
                    "Client certificates are required, but no trust store is set",
                    "a store with the CA of the scrapers, or metricsProvider.ssl.need.client.auth=false"));
        }
        return TlsContext.problems(tls);
    }

    private static void warn(Settings settings, TlsProblem problem) {
        Key key = Keys.named(problem.key());
        Setting at = key == null ? null : settings.find(key);
        settings.warn(
                at == null ? Setting.missing(problem.key(), settings.file()) : at,
                problem.text() + NOT_OPENED,
                problem.expected());
    }
}
