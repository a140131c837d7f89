package io.paddock.common.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import javax.security.sasl.SaslException;
import org.ietf.jgss.GSSException;
import org.junit.jupiter.api.Test;

class SaslFailureTest {

    @Test
    void theKerberosReasonIsFoundAmongTheCausesAndGetsAdvice() {
        GSSException kerberos = new GSSException(GSSException.FAILURE, -1, "Clock skew too great (37)");
        kerberos.initCause(new IOException("Identifier doesn't match expected value (906)"));
        assertThat(SaslFailure.reason(new SaslException("GSS initiate failed", kerberos)))
                .isEqualTo(
                        "Clock skew too great (37): the clocks of the two machines differ by more than Kerberos allows;"
                                + " synchronize them with NTP");
    }

    @Test
    void withoutACauseTheMessageIsTheReason() {
        assertThat(SaslFailure.reason(new SaslException("no such mechanism"))).isEqualTo("no such mechanism");
        assertThat(SaslFailure.reason(new IllegalStateException())).isEqualTo("java.lang.IllegalStateException");
    }

    @Test
    void anUntrustedNameIsSanitizedAndTruncatedForTheLog() {
        assertThat(SaslFailure.shown("bob\n2026-12-21 ERROR it")).isEqualTo("'bob?2026-12-21 ERROR it'");
        assertThat(SaslFailure.shown("x".repeat(100_000))).hasSize(85).endsWith("...'");
    }

    @Test
    void aNonKerberosTokenIsReportedAsAMechanismMismatch() {
        assertThat(SaslFailure.reason(new SaslException("GSSHeader did not find the right tag")))
                .endsWith("the same mechanism");
        assertThat(SaslFailure.reason(new SaslException("Kerberos GSS-API Mechanism Token:Defective Token ID!")))
                .endsWith("the same mechanism");
    }
}
