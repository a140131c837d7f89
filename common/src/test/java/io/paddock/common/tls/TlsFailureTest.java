package io.paddock.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import javax.net.ssl.SSLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsFailureTest {

    /** As Java 17 and Java 25 have said them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Received fatal alert: bad_certificate                                | wants a certificate   | keyStore.location
            (certificate_required) Received fatal alert: certificate_required    | wants a certificate   | keyStore.location
            Empty client certificate chain                                       | showed no certificate | Give it a key store
            (certificate_required) Empty client certificate chain                | showed no certificate | Give it a key store
            Unexpected plaintext alert received: Level: fatal; Alert: unknown_ca | does not trust our    | trust store there
            Insufficient buffer remaining for AEAD cipher fragment (2). Needs to | does not trust our    | trust store there
            (handshake_failure) no cipher suites in common                       | here (no cipher       | ciphersuites
            """)
    void eachJavaIsUnderstoodAndThereIsSomethingToDo(String message, String reason, String advice) {
        assertThat(TlsFailure.explanation(new SSLException(message), "peer"))
                .startsWith("the peer ")
                .contains(reason, advice);
    }
}
