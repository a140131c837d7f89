package io.paddock.server.admin.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import java.security.MessageDigest;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordHashesTest {

    @ParameterizedTest
    @ValueSource(strings = {"MD5", "SHA-1", "SHA-224", "SHA-256", "SHA-384", "SHA3-512"})
    void aHashIsMaskedWhereverItFollowsAUser(String algorithm) throws Exception {
        for (int i = 0; i < 50; i++) {
            String hash = Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance(algorithm).digest(("bob:" + i).getBytes(UTF_8)));
            String inJson = hash.replace("/", "\\/").replace("=", "\\u003d");

            assertThat(PasswordHashes.mask("digest:bob:" + hash + ":r,$1 bob:" + hash))
                    .isEqualTo("digest:bob:x:r,$1 bob:x");
            assertThat(PasswordHashes.mask("{\"id\":\"bob:" + inJson + "\"}")).isEqualTo("{\"id\":\"bob:x\"}");
            assertThat(PasswordHashes.mask(new AuthId("custom", "bob:" + hash))).isEqualTo("custom:bob:x");
        }
    }

    @Test
    void aHashInTheMiddleOfAPathIsMasked() {
        assertThat(PasswordHashes.mask("/users/bob:" + "A".repeat(27) + "=/lock"))
                .isEqualTo("/users/bob:x/lock");
    }

    @Test
    void theUserOfACredentialWithoutAColonIsHidden() {
        assertThat(PasswordHashes.mask(new AuthId("digest", "secret:5en6G6MezRroT3XKqkdPOmY/BfQ=")))
                .isEqualTo("digest:(name hidden):x");
        assertThat(PasswordHashes.mask(new AuthId("digest", "secret:9aUgeocpsfcJy3EDEXUesvyKytWh+4rJkbc25ptlKaM=")))
                .isEqualTo("digest:(name hidden):x");
    }

    @Test
    void aDigestIdShowsOnlyItsUser() {
        assertThat(PasswordHashes.mask(new AuthId("digest", "bob:plain"))).isEqualTo("digest:bob:x");
        assertThat(PasswordHashes.mask(new AuthId("digest", "secret"))).isEqualTo("digest:x");
    }

    @Test
    void otherTextStays() {
        String text =
                "server.1=zk1:2888:3888;2181 http://host/a/long/path/of/many/words image@sha256:" + "ab".repeat(32);

        assertThat(PasswordHashes.mask(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hdfs://namenode/warehouse/tablespace/managed/hive/sales/orders/part01",
                "hdfs://namenode/tables/all/years=2026",
                "zk1:2181/clusters/production/europe/kafka/brokers/topics/orders/2026",
                "sha256:9aUgeocpsfcJy3EDEXUesvyKytWh+4rJkbc25ptlKaM=",
                "base64:5en6G6MezRroT3XKqkdPOmY/BfQ=",
                "note:VGhpcyBpcyBub3QgYSBoYXNoIQ==",
                "jmx:maximumNumberOfOpenedFilesX="
            })
    void textThatOnlyResemblesAHashStays(String text) {
        assertThat(PasswordHashes.mask(text)).isEqualTo(text);
    }
}
