package io.paddock.server.doctor.checks;

import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/** Reports certificates that are not valid now, or expire soon. */
public final class CertificateExpiry {

    private static final int WARN_DAYS = 30;
    private static final String REMEDY = "Renew the certificate: see docs/security/tls.md#renew-certificates.";

    private CertificateExpiry() {}

    public static void check(X509Certificate certificate, Object subject, Report report) {
        Instant now = Instant.now();
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        String name = "The certificate " + certificate.getSubjectX500Principal();
        if (end.isBefore(now)) {
            report.blocker(Check.CERTIFICATE, subject, name + " expired at " + end + ".", REMEDY);
        } else if (start.isAfter(now)) {
            report.blocker(
                    Check.CERTIFICATE,
                    subject,
                    name + " is not valid before " + start + ".",
                    "Check this machine's clock.");
        } else if (Duration.between(now, end).toDays() < WARN_DAYS) {
            report.warning(Check.CERTIFICATE, subject, name + " expires at " + end + ".", REMEDY);
        }
    }

    /**
     * Checks the number of days until the first certificate of a running server expires, as that server reports it. The number is negative
     * while a key store or trust store is unusable.
     */
    public static void checkDaysLeft(long days, Object subject, Report report) {
        if (days < 0) {
            report.blocker(
                    Check.CERTIFICATE,
                    subject,
                    "A certificate of the server has expired, or a store cannot be loaded.",
                    "Run paddock doctor with the zoo.cfg of that server.");
        } else if (days < WARN_DAYS) {
            report.warning(
                    Check.CERTIFICATE, subject, "A certificate of the server expires in " + days + " days.", REMEDY);
        }
    }
}
