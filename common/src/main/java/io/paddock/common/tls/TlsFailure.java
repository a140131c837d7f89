package io.paddock.common.tls;

import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Explains a TLS failure to the operator. Java reports many reasons only in nested causes, and some only in the message
 * text. For an unknown failure, this class returns Java's message.
 */
public final class TlsFailure {

    /** Matches the messages with which Java and BoringSSL report an alert from the peer. */
    private static final Pattern ALERT =
            Pattern.compile("(?:Received fatal alert: |; Alert: |(?:TLSV1|SSLV3)_ALERT_)(\\w+)");

    /** Newer releases of Java begin each message with the alert that they send. */
    private static final Pattern SENT_ALERT = Pattern.compile("^\\([a-z_]+\\) ");

    private static final Pattern NO_COMMON_PROTOCOL_OR_SUITE = Pattern.compile(
            "no cipher suites in common|is not enabled or supported|are not accepted by server|NO_SHARED_CIPHER|WRONG_CURVE|UNSUPPORTED_PROTOCOL");

    /** The text of Netty's exception for a connection that closes during the handshake. */
    private static final String CLOSED = "closed while SSL/TLS handshake was in progress";

    /** Java 17's error for an unencrypted alert, which OpenSSL sends. BoringSSL reports a bad packet length instead. */
    private static final String PLAIN_ALERT = "Insufficient buffer remaining for AEAD cipher fragment (2)";

    private static final String SUITES_ADVICE = "Compare enabledProtocols and ciphersuites on both sides";
    private static final String TRUST_ADVICE =
            "Check that our certificate is valid today, names this host, and is signed by a CA in the other side's trust store";

    /** An explanation of a failure. Neither text ends with a period. The advice is null if there is none. */
    private record Finding(String reason, String advice) {}

    private TlsFailure() {}

    /**
     * Returns the reason for the failure, as a clause for use in a longer message.
     *
     * @param peer the role of the other side: {@code server}, {@code client} or {@code peer}
     */
    public static String reason(Throwable failure, String peer) {
        return finding(failure, peer).reason;
    }

    /** Returns the {@link #reason}, followed by the rejected certificate and advice, if these are known. */
    public static String explanation(Throwable failure, String peer) {
        Finding finding = finding(failure, peer);
        return finding.reason + shown(failure) + (finding.advice == null ? "" : ". " + finding.advice);
    }

    private static String shown(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            for (Throwable note : cause.getSuppressed()) {
                if (note instanceof CheckingTrustManager.PresentedCertificate) {
                    return ". It presented " + note.getMessage();
                }
            }
        }
        return "";
    }

    private static Finding finding(Throwable failure, String peer) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            Finding certificateFinding = ofCertificate(cause, peer);
            Matcher alert = ALERT.matcher(message(cause));
            if (certificateFinding != null) {
                return certificateFinding;
            } else if (alert.find()) {
                return ofAlert(alert.group(1).toLowerCase(Locale.ROOT), peer);
            }
        }
        return ofMessages(failure, peer);
    }

    private static String message(Throwable cause) {
        return SENT_ALERT.matcher(String.valueOf(cause.getMessage())).replaceFirst("");
    }

    /** Returns the prefix of the configuration keys for connections with this kind of peer. The AdminServer uses the quorum's keys. */
    private static String prefix(String peer) {
        return switch (peer) {
            case "server" -> "zookeeper.ssl.";
            case "client" -> "ssl.";
            default -> "ssl.quorum.";
        };
    }

    private static String trustStoreKey(String peer) {
        return prefix(peer) + "trustStore.location"
                + (peer.equals("server")
                        ? ""
                        : " (for incoming connections, server.trustStore.location takes precedence)");
    }

    /** Returns null if the cause is not a refused certificate. */
    private static Finding ofCertificate(Throwable cause, String peer) {
        String certificate = "the certificate of the " + peer;
        String prefix = prefix(peer);
        String message = message(cause);
        String hostCheck = "Add the host to its subjectAltName, or turn the check off with " + prefix
                + (peer.equals("server") || peer.equals("peer") ? "hostnameVerification" : "clientHostnameVerification")
                + "=false";
        if (cause instanceof CertificateExpiredException) {
            return new Finding(
                    certificate + " or of its CA has expired (" + message + ")",
                    "Renew it, or correct the clock of this machine");
        } else if (cause instanceof CertificateNotYetValidException) {
            return new Finding(
                    certificate + " or of its CA is not valid yet (" + message + ")",
                    "Correct the clock of this machine, or of the machine that issued it");
        } else if (cause instanceof CertPathValidatorException invalid && isAboutRevocation(invalid)) {
            return invalid.getReason() == BasicReason.REVOKED
                    ? new Finding(certificate + " was revoked", "Issue a new certificate")
                    : new Finding(
                            "the revocation status of " + certificate + " is unknown: " + message,
                            "It must name a CRL or OCSP responder that this machine can reach; " + prefix
                                    + "crl=false with " + prefix + "ocsp=false turns the check off");
        } else if (cause instanceof CheckingTrustManager.PeerRejected) {
            return new Finding(certificate + " failed hostname verification: " + message, hostCheck);
        } else if (cause instanceof CertPathBuilderException) {
            return new Finding(
                    certificate + " is signed by a CA that is not in the trust store",
                    "If you trust that CA, add it to the store of " + trustStoreKey(peer));
        } else if (cause instanceof CertificateException && isAboutNames(message)) {
            return new Finding(
                    certificate + " failed hostname verification: " + message.replaceFirst("\\.$", ""), hostCheck);
        }
        return null;
    }

    /** Whether a response that begins with these two bytes is a TLS alert (RFC 8446, 5.1): the port does not accept plaintext. */
    public static boolean isAlert(int first, int second) {
        return first == 21 && second == 3;
    }

    /** True if the peer merely closed the connection, as a probe of the port does. */
    public static boolean isDeparture(Throwable failure) {
        return failure instanceof ClosedChannelException
                || String.valueOf(failure.getMessage()).contains(CLOSED)
                || (failure.getCause() != null && isDeparture(failure.getCause()));
    }

    private static boolean isAboutRevocation(CertPathValidatorException invalid) {
        return List.of(BasicReason.REVOKED, BasicReason.UNDETERMINED_REVOCATION_STATUS)
                .contains(invalid.getReason());
    }

    private static boolean isAboutNames(String message) {
        return message.startsWith("No subject alternative") || message.startsWith("No name matching");
    }

    private static Finding ofAlert(String alert, String peer) {
        String other = "the " + peer;
        String shown = " (alert " + alert + ")";
        return switch (alert) {
            case "bad_certificate", "certificate_required" ->
                new Finding(
                        other + " requires a client certificate and received none that it accepts" + shown,
                        "Set " + prefix(peer)
                                + "keyStore.location to a certificate from a CA that it trusts (client.keyStore.location takes precedence)");
            case "certificate_unknown", "unknown_ca", "certificate_expired", "certificate_revoked" ->
                new Finding(other + " does not trust our certificate" + shown, TRUST_ADVICE);
            case "handshake_failure", "protocol_version", "insufficient_security" ->
                new Finding(
                        other + " has no TLS version or cipher suite in common with this side" + shown,
                        SUITES_ADVICE + "; with TLS 1.2 a missing client certificate has the same effect");
            case "internal_error" -> // Netty's native engine sends only this alert for an unknown CA.
                new Finding(
                        other + " ended the handshake, perhaps because it does not trust our certificate" + shown,
                        TRUST_ADVICE);
            default -> new Finding(other + " ended the handshake" + shown, "Its log may say why");
        };
    }

    private static Finding ofMessages(Throwable failure, String peer) {
        Throwable last = failure;
        while (last.getCause() != null) {
            last = last.getCause();
        }
        String message = message(last);
        String other = "the " + peer;
        if (message.startsWith("not an SSL/TLS record")
                || message.startsWith("Unsupported or unrecognized SSL")
                || message.contains("WRONG_VERSION_NUMBER")
                || message.contains("HTTP_REQUEST")) {
            return new Finding(
                    other + " does not speak TLS",
                    "Enable TLS there" + (peer.equals("client") ? " (in Java: zookeeper.client.secure=true)" : "")
                            + ", or use another port");
        } else if ((message.startsWith("Empty ") && message.endsWith("certificate chain"))
                || message.contains("PEER_DID_NOT_RETURN_A_CERTIFICATE")) {
            return new Finding(
                    other + " presented no certificate",
                    "Give it a certificate from a CA in " + trustStoreKey(peer)
                            + ", or make certificates optional with "
                            + (peer.equals("client") || peer.equals("peer")
                                    ? prefix(peer) + "clientAuth=want"
                                    : "admin.needClientAuth=false"));
        } else if (isDeparture(last)) {
            return new Finding(
                    other + " closed the connection during the TLS handshake",
                    "Check that the port is a TLS port, and read the log of the " + peer);
        } else if (NO_COMMON_PROTOCOL_OR_SUITE.matcher(message).find()) {
            return new Finding(
                    other + " has no TLS version or cipher suite in common with this side (" + message + ")",
                    SUITES_ADVICE);
        } else if (message.startsWith(PLAIN_ALERT) || message.endsWith("BAD_PACKET_LENGTH")) {
            return new Finding(
                    other + " ended the handshake, probably because it does not trust our certificate", TRUST_ADVICE);
        }
        return new Finding(message, null);
    }
}
