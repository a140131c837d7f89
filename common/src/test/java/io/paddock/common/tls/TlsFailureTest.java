package io.paddock.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsFailureTest {

    /** As Java 17 and Java 25 have said them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Received fatal alert: bad_certificate                                | requires a client certificate      | keyStore.location
            (certificate_required) Received fatal alert: certificate_required    | requires a client certificate      | keyStore.location
            Empty client certificate chain                                       | presented no certificate      | ssl.quorum.clientAuth=want
            (certificate_required) Empty client certificate chain                | presented no certificate      | ssl.quorum.clientAuth=want
            Unexpected plaintext alert received: Level: fatal; Alert: unknown_ca | does not trust our            | other side's trust store
            Insufficient buffer remaining for AEAD cipher fragment (2). Needs to | does not trust our            | other side's trust store
            (handshake_failure) no cipher suites in common                       | side (no cipher               | ciphersuites
            Received fatal alert: protocol_version                               | no TLS version                | enabledProtocols
            Received fatal alert: internal_error                                 | perhaps because               | other side's trust store
            Received fatal alert: decode_error                                   | (alert decode_error)          | Its log
            """)
    void theMessagesOfEachJavaVersionGetAReasonAndAdvice(String message, String reason, String advice) {
        assertThat(TlsFailure.explanation(new SSLException(message), "peer"))
                .startsWith("the peer ")
                .contains(reason, advice);
    }

    @Test
    void anUnknownFailureIsExplainedByItsRootCause() {
        assertThat(TlsFailure.explanation(new SSLException("failed", new IOException("Tag mismatch")), "peer"))
                .isEqualTo("Tag mismatch");
    }
}
