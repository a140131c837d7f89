package io.paddock.interop.login;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.KdcConfigKey;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;

/**
 * A Kerberos KDC in this process, on a free loopback port, and the Kerberos configuration that points to it. Owned by
 * the test that closes it.
 */
final class TestKdc implements AutoCloseable {

    static final String REALM = "PADDOCK.TEST";
    private static final String CONFIGURATION_PROPERTY = "java.security.krb5.conf";

    private final Path directory;
    private final Path configuration;
    private final SimpleKdcServer server;

    private TestKdc(Path directory, Path configuration, SimpleKdcServer server) {
        this.directory = directory;
        this.configuration = configuration;
        this.server = server;
    }

    /** @param ticketLife what clients ask for, for example {@code 10h} */
    static TestKdc start(Path directory, String ticketLife) throws KrbException, IOException {
        Files.createDirectories(directory);
        SimpleKdcServer server = new SimpleKdcServer(); // It finds a free port.
        server.setWorkDir(directory.toFile());
        server.setKdcHost("127.0.0.1");
        server.setKdcRealm(REALM);
        server.setAllowUdp(false);
        server.setAllowTcp(true);
        server.getKdcConfig().setLong(KdcConfigKey.MINIMUM_TICKET_LIFETIME, 1L);
        server.init();
        server.start();
        TestKdc kdc = new TestKdc(directory, directory.resolve("client.conf"), server);
        kdc.ticketLife(ticketLife);
        System.setProperty(CONFIGURATION_PROPERTY, kdc.configuration());
        return kdc;
    }

    /** What clients ask for that read the configuration from now on. */
    void ticketLife(String life) throws IOException {
        Files.writeString(configuration, """
                [libdefaults]
                default_realm = %s
                ticket_lifetime = %s
                udp_preference_limit = 1
                dns_lookup_realm = false
                dns_lookup_kdc = false
                [realms]
                %s = {
                  kdc = 127.0.0.1:%d
                }
                """.formatted(
                        REALM, life, REALM, server.getKdcSetting().getKdcTcpPort()));
    }

    /** Where servers that are started find the KDC. */
    String configuration() {
        return configuration.toString();
    }

    /** The section of a JAAS file that logs in as this new principal, {@code name} or {@code name/host}. */
    String section(String name, String principal) throws KrbException {
        File keys = directory.resolve(name + ".keytab").toFile();
        server.createPrincipal(principal);
        server.exportPrincipal(principal, keys);
        return section(name, principal, keys);
    }

    private static String section(String name, String principal, File keys) {
        return """
                %s {
                    com.sun.security.auth.module.Krb5LoginModule required
                    useKeyTab=true keyTab="%s" principal="%s@%s"
                    storeKey=true useTicketCache=false refreshKrb5Config=true;
                };
                """.formatted(name, keys, principal, REALM);
    }

    @Override
    public void close() throws KrbException {
        System.clearProperty(CONFIGURATION_PROPERTY);
        server.stop();
    }
}
