package io.paddock.server.doctor.installation;

import io.paddock.common.login.JaasSection;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.access.AuthPackets;
import io.paddock.server.auth.ProviderCheck;
import io.paddock.server.config.PeerSaslConfig;
import io.paddock.server.config.SaslConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import io.paddock.server.policy.InvalidPolicy;
import io.paddock.server.policy.Policy;
import io.paddock.server.runtime.settings.GeneratedSecret;
import io.paddock.server.runtime.settings.PolicyFile;
import io.paddock.server.runtime.settings.SessionSecretFile;
import io.paddock.server.session.password.InvalidSecrets;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;

/** Checks authentication providers, the access policy, the session secret and the JAAS file. It runs no provider and no login module, so it contacts no KDC. */
record AuthenticationCheck(ServerConfig config, ClassLoader loader, Report report) {

    /**
     * Runs the checks with the server's properties and class loader. The JAAS check temporarily applies those properties to this process,
     * so it runs only if {@code trusted} is true (see {@link RootTrust}).
     */
    static void run(ServerConfig config, Properties properties, boolean trusted, ClassLoader loader, Report report) {
        AuthenticationCheck check = new AuthenticationCheck(config, loader, report);
        check.providers();
        check.sessionSecret();
        SaslConfig sasl = config.sasl();
        if (!trusted || (!sasl.configured() && !sasl.schemeOn() && !sasl.required() && sasl.peers() == null)) {
            return;
        }
        // The JDK reads the name of the JAAS file, and the values of ${...} in it, only from system properties.
        Properties own = System.getProperties();
        Properties merged = new Properties();
        merged.putAll(own);
        merged.putAll(properties);
        System.setProperties(merged);
        Configuration.setConfiguration(null);
        try {
            check.jaas();
        } finally {
            System.setProperties(own);
            Configuration.setConfiguration(null);
        }
    }

    private void providers() {
        boolean allBuiltIn = true;
        for (ProviderCheck provider : ProviderCheck.of(config.access().providers(), loader)) {
            allBuiltIn &= provider.verdict() == ProviderCheck.Verdict.BUILT_IN;
            if (provider.verdict() == ProviderCheck.Verdict.CUSTOM) {
                report.skip(
                        Check.CUSTOM_PROVIDER,
                        Keys.AUTH_PROVIDER + provider.name(),
                        "The provider was not started, because it could contact other systems. The server exits if its start fails.",
                        "Start a test server with this provider and its options.");
            }
            if (provider.problem() != null) {
                report.blocker(
                        Check.CUSTOM_PROVIDER,
                        Keys.AUTH_PROVIDER + provider.name(),
                        "Paddock cannot use " + provider.subject() + ": " + provider.problem() + ".",
                        "Provide the class for Paddock's interface, or move clients and ACLs to a built-in scheme and remove the key.");
            }
        }
        // A custom provider's scheme is known only once the provider runs.
        AuthOptions options = config.access().options();
        for (String scheme : allBuiltIn ? new AuthPackets(options).unavailableEnforcedSchemes() : List.<String>of()) {
            report.blocker(
                    Check.CONFIG,
                    Keys.ENFORCE_SCHEMES.name(),
                    "Clients must authenticate with the scheme " + scheme + ", but no provider has that scheme.",
                    "Enable the scheme with authProvider.<name>=<class>, or stop enforcing it.");
        }
        policy(config.access().policyFile(), allBuiltIn);
    }

    private void policy(Path file, boolean knowsAllSchemes) {
        if (file == null) {
            return;
        }
        try {
            Policy policy =
                    PolicyFile.read(file, new AccessRules(config.access().options()));
            if (!policy.isEnforced()) {
                report.warning(Check.ACCESS_POLICY, file, "Audit mode refuses nothing.", "Set mode enforce.");
            } else if (!policy.audited().isEmpty()) {
                report.warning(
                        Check.ACCESS_POLICY,
                        file,
                        "An audit line lets its clients reach all znodes.",
                        "Remove the line once they have their grants.");
            }
            policy.warnings()
                    .forEach(warning ->
                            report.warning(Check.ACCESS_POLICY, file, "In " + warning + ".", "Check that line."));
        } catch (InvalidPolicy e) {
            Severity severity = knowsAllSchemes ? Severity.BLOCKER : Severity.WARNING;
            String remedy = "Correct the file" + (knowsAllSchemes ? "." : ", unless a custom provider has the scheme.");
            report.add(severity, Check.ACCESS_POLICY, file, e.getMessage() + ".", remedy);
        }
    }

    private void sessionSecret() {
        Path file = config.access().sessionSecretFile();
        try {
            SessionSecretFile.read(file);
        } catch (InvalidSecrets e) {
            report.blocker(Check.SESSION_SECRET, file, e.getMessage() + ".", "Give every server the same valid file.");
        }
        Path dataDir = config.storage().dataDir();
        Path generated = GeneratedSecret.file(dataDir);
        try {
            if (!generated.equals(file)) {
                GeneratedSecret.check(dataDir);
            }
        } catch (InvalidSecrets e) {
            report.blocker(
                    Check.SESSION_SECRET,
                    generated,
                    e.getMessage() + ".",
                    "Run the doctor as the server's user, or restore the file.");
        }
    }

    private void jaas() {
        SaslConfig sasl = config.sasl();
        PeerSaslConfig peers = config.ensemble() == null ? null : sasl.peers();
        try {
            section(
                    sasl.section(),
                    sasl.required() ? Severity.BLOCKER : sasl.schemeOn() || peers == null ? Severity.WARNING : null);
            if (peers != null) {
                section(peers.othersSection(), Severity.BLOCKER);
            }
            if (peers != null && peers.logsIn()) {
                section(peers.ownSection(), Severity.BLOCKER);
            }
        } catch (LoginException e) {
            report.blocker(
                    Check.JAAS,
                    JaasSection.file(),
                    e.getMessage() + ".",
                    "Correct the file's path or syntax, and make it readable for the server's user.");
        }
    }

    /** @param ifMissing the severity if the section is missing; null if the section is optional */
    private void section(String name, Severity ifMissing) throws LoginException {
        JaasSection section = JaasSection.find(name);
        if (section != null) {
            section.modules().forEach(module -> module(section, module));
        } else if (ifMissing != null && JaasSection.file() == null) {
            report.add(
                    ifMissing,
                    Check.JAAS,
                    "section " + name,
                    "SASL is configured, but no JAAS file is named.",
                    "Add -D" + JaasSection.FILE_PROPERTY
                            + "=FILE to SERVER_JVMFLAGS, in java.env or in the environment of paddock doctor.");
        } else if (ifMissing != null) {
            report.add(
                    ifMissing,
                    Check.JAAS,
                    JaasSection.file(),
                    "The file has no section " + name + ", so that SASL authentication cannot work.",
                    "Add the section.");
        }
    }

    private void module(JaasSection section, AppConfigurationEntry module) {
        String className = module.getLoginModuleName();
        if (!LoggingCheck.canLoad(className, loader)) {
            report.blocker(
                    Check.JAAS,
                    section.where(),
                    "Paddock cannot load the login module " + className + ".",
                    "Put its jar into Paddock's lib directory.");
        }
        if (module.getOptions().get("keyTab") instanceof String keytab
                && !new File(keytab.replaceFirst("^(?i)file:", "")).canRead()) {
            report.blocker(
                    Check.JAAS,
                    section.where(),
                    "The keytab " + keytab + " is missing or unreadable.",
                    InstallationDoctor.READABLE);
        } else if (className.endsWith(".Krb5LoginModule")) {
            report.skip(
                    Check.JAAS,
                    section.where(),
                    "The Kerberos login was not tried, because it would contact the KDC.",
                    "Run kinit -kt KEYTAB PRINCIPAL with a temporary ticket cache.");
        }
    }
}
