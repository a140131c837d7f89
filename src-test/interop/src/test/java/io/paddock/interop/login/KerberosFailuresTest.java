package io.paddock.interop.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.SaslLogin;
import io.paddock.common.login.JaasLogin;
import io.paddock.common.login.JaasSection;
import io.paddock.common.login.SaslInitiator;
import io.paddock.server.auth.PeerSaslService;
import io.paddock.server.auth.SaslExchange;
import io.paddock.server.config.PeerSaslConfig;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kerberos principals that must be refused, and tickets that cannot be renewed. Both sides run in this process. */
@Timeout(120)
class KerberosFailuresTest {

    @TempDir
    private static Path directory;

    private static TestKdc kdc;
    private static JaasFile jaas;

    @BeforeAll
    static void start() throws Exception {
        kdc = TestKdc.start(directory, "10h");
        jaas = JaasFile.write(
                        directory.resolve("jaas.conf"),
                        kdc.section("Server", "zkquorum/localhost") + kdc.section("Member", "learner/zk1")
                                + kdc.section("Outsider", "learner/app1") + kdc.section("User", "zk1")
                                + kdc.section("Renewing", "renewing")
                                + "NoTicket { com.sun.security.auth.module.Krb5LoginModule required; };")
                .useHere();
    }

    @AfterAll
    static void stop() throws Exception {
        jaas.close();
        kdc.close();
    }

    @Test
    void onlyAPrincipalOfAMembersHostJoinsTheQuorum() throws SaslException {
        assertThat(authenticate("Member", "Server", "zkquorum/localhost")).isEqualTo("learner/zk1@PADDOCK.TEST");
        assertThatThrownBy(() -> authenticate("Outsider", "Server", "zkquorum/localhost"))
                .hasMessageContainingAll("learner/app1@PADDOCK.TEST", "the host of a server.N line");
        assertThatThrownBy(() -> authenticate("User", "Server", "zkquorum/localhost"))
                .hasMessageContainingAll("zk1@PADDOCK.TEST", "the host of a server.N line");
    }

    @Test
    void aServerPrincipalNeedsAHost() {
        assertThatThrownBy(() -> authenticate("Member", "Server", "zkquorum"))
                .hasMessageContaining("zkquorum of the server is not of the form name/host");
        assertThatThrownBy(() -> authenticate("Member", "User", "zkquorum/localhost"))
                .hasMessageContainingAll("section User", "not of the form name/host@REALM");
    }

    @Test
    void aFailedRenewalNamesTheKeytabAndKeepsTheTicket() throws Exception {
        JaasLogin login = JaasLogin.open(JaasSection.find("Renewing"));
        Files.delete(directory.resolve("Renewing.keytab"));

        assertThatThrownBy(login::renew).hasMessageContaining("Renewing.keytab is missing");
        assertThat(SaslInitiator.begin(login, "", "", "zkquorum/localhost").first())
                .isNotEmpty();
    }

    @Test
    void aClientWithoutATicketIsAdvisedToRunKinit() {
        assertThatThrownBy(
                        () -> SaslLogin.jaas("NoTicket").begin(InetSocketAddress.createUnresolved("localhost", 2181)))
                .isInstanceOf(SaslException.class)
                .hasMessageContainingAll("section NoTicket", "run kinit");
    }

    /** Returns the principal that a server accepts whose member list has only the host zk1. */
    private static String authenticate(String learnerSection, String serverSection, String servicePrincipal)
            throws SaslException {
        PeerSaslConfig config =
                new PeerSaslConfig(true, true, learnerSection, serverSection, servicePrincipal, false, false);
        PeerSaslService sasl = PeerSaslService.open(config, 60_000, () -> List.of("zk1"));
        SaslInitiator learner = sasl.dial("localhost");
        SaslExchange server = sasl.accept();
        byte[] challenge = server.answer(learner.first());
        while (!server.isComplete()) {
            challenge = server.answer(learner.answer(challenge));
        }
        return server.id();
    }
}
