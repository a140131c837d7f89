package io.paddock.server.config.parse;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactedConfigTest {

    @Test
    void aTextWithoutSecretsIsShownAsItIs() {
        String text =
                "# A comment\r\n# Note: tickTime=2000 is the default\r\n#tickTime=500\r\ndataDir=/data\r\nauthProvider.1=com.example.Tokens\r\n\r\nclientPort : 2181";
        assertThat(RedactedConfig.of(text)).isEqualTo(text);
    }

    @Test
    void onlyTheValuesOfSecretsAreHidden() {
        assertThat(RedactedConfig.of("""
            tickTime=2000
            ssl.quorum.keyStore.password=hush
            DigestAuthenticationProvider.superDigest=super:hush
            # ssl.keyStore.password=hush
            clientPort=2181
            """)).isEqualTo("""
            tickTime=2000
            ssl.quorum.keyStore.password=***
            DigestAuthenticationProvider.superDigest=***
            #ssl.keyStore.password=***
            clientPort=2181
            """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.keyStore.password=\\\n  hush\n",
                "ssl.keyStore.password=ab\\\n  hu\\\n  hush",
                "ssl.keyStore.pass\\u0077ord hush",
                "  ! ssl.keyStore.password: hush",
                "# a path such as C:\\\nssl.keyStore.password=hush",
                "ssl.keyStore.passwordPath=hush",
                "authProvider.1.apiKey=hush",
                "ssl.keyStore.pwd=hush",
                "# ssl.keyStore.pwd = hush",
                "ssl.keyStore.password=\nhush",
                "ssl.keyStore.password=\nhush==",
                "ssl.keyStore.password=\n#hush",
                "ssl.keyStore.password=\nhush:3",
                "#ssl.keyStore.password=\n#hush",
                "#ssl.keyStore.pwd: hush",
                "ssl.keyStore.type=JKS\\\nssl.keyStore.pass\\u0077ord=hush",
                "#zookeeper.authProvider.ldap.bind.token=hush"
            })
    void aSecretIsHiddenHoweverItIsWritten(String text) {
        assertThat(RedactedConfig.of(text + "\nclientPort=2181"))
                .doesNotContain("hush")
                .endsWith("\nclientPort=2181");
    }
}
