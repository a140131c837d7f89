package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Settings;

/** The audit log (operations, section 13.3): whether it is written. Only the logger of the original is known. */
public record AuditConfig(boolean enabled) {

    static final String DEFAULT_CLASS = Keys.AUDIT_CLASS.fallback();

    static AuditConfig read(Settings settings) {
        boolean enabled = settings.flag(Keys.AUDIT_ENABLED);
        if (!settings.text(Keys.AUDIT_CLASS).equals(DEFAULT_CLASS)) {
            settings.report(
                    // The system behind the custom logger would miss every event.
                    enabled ? Problem.Severity.UNSTARTABLE : Problem.Severity.ERROR,
                    settings.find(Keys.AUDIT_CLASS),
                    "Custom audit loggers are not supported; audit events go to the logger " + DEFAULT_CLASS,
                    DEFAULT_CLASS);
        }
        return new AuditConfig(enabled);
    }
}
