package io.paddock.server.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.login.JaasLogin;
import io.paddock.common.login.JaasSection;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.Test;

/** A client cannot choose its identity through SASL's authorization ID (CVE-2026-100252 in ZooKeeper). */
class SaslIdentityTest {

    private static final String REALM = "zk-sasl-md5";

    @Test
    void aClientGetsTheIdentityThatItProvedAndNotTheOneThatItRequested() throws Exception {
        assertThat(bobRequestingSuper(user -> user).id()).isEqualTo("bob");
    }

    @Test
    void aPrincipalThatIsNotAllowedCannotRequestAnotherIdentity() {
        assertThatThrownBy(() -> bobRequestingSuper(user -> null)).isInstanceOf(SaslException.class);
    }

    private static SaslExchange bobRequestingSuper(UnaryOperator<String> rules) throws Exception {
        JaasLogin login = JaasLogin.open(JaasSection.ofUser("server", "its-secret"));
        SaslExchange server = new SaslAcceptor(login, "zookeeper", REALM, Map.of("bob", "secret"), rules).begin();
        SaslClient client = Sasl.createSaslClient(
                new String[] {"DIGEST-MD5"}, "super", "zookeeper", REALM, null, SaslIdentityTest::answerAsBob);
        server.answer(client.evaluateChallenge(server.answer(new byte[0])));
        assertThat(server.isComplete()).isTrue();
        return server;
    }

    private static void answerAsBob(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                name.setName("bob");
            } else if (callback instanceof PasswordCallback password) {
                password.setPassword("secret".toCharArray());
            } else if (callback instanceof RealmCallback realm) {
                realm.setText(REALM);
            }
        }
    }
}
