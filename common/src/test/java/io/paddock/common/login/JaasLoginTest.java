package io.paddock.common.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JaasLoginTest {

    /** Returns the same expired ticket at each login, like a ticket cache that is never refreshed. */
    public static final class StaleCache implements LoginModule {
        @Override
        public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {
            KerberosPrincipal user = new KerberosPrincipal("bob@TEST");
            KerberosPrincipal kdc = new KerberosPrincipal("krbtgt/TEST@TEST");
            boolean[] flags = new boolean[32];
            flags[8] = "true".equals(options.get("renewable")); // RFC 4120, 5.3
            Date start = Date.from(Instant.EPOCH);
            Date end = Date.from(Instant.ofEpochMilli(1_000));
            subject.getPrincipals().add(user);
            subject.getPrivateCredentials()
                    .add(new KerberosTicket(
                            new byte[1], user, kdc, new byte[16], 17, flags, start, start, end, end, null));
        }

        @Override
        public boolean login() {
            return true;
        }

        @Override
        public boolean commit() {
            return true;
        }

        @Override
        public boolean abort() {
            return true;
        }

        @Override
        public boolean logout() {
            return true;
        }
    }

    @AfterEach
    void forgetFile() {
        System.clearProperty(JaasSection.FILE_PROPERTY);
        Configuration.setConfiguration(null);
    }

    @ParameterizedTest
    @CsvSource({"false, run kinit again", "true, last renewal time"})
    void aTicketThatCannotBeRenewedIsReportedAndKept(boolean renewable, String reason, @TempDir Path directory)
            throws Exception {
        Path file = Files.writeString(
                directory.resolve("jaas.conf"),
                "Client { %s required renewable=%s; };".formatted(StaleCache.class.getName(), renewable));
        System.setProperty(JaasSection.FILE_PROPERTY, file.toString());
        Configuration.setConfiguration(null);
        JaasLogin login = JaasLogin.open(JaasSection.find("Client"));

        assertThatThrownBy(login::renew)
                .isInstanceOf(LoginException.class)
                .hasMessageContainingAll("bob@TEST", "cannot be renewed", reason);
        assertThat(login.renewalMs()).isEqualTo(800);
    }
}
