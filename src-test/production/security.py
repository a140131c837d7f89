"""What differs between the security modes: credentials, settings and ACLs. The CA and the KDC are on the host `kdc`."""

import re

import manual
from checks import expect, wait_until
from host import Host
from layout import DOMAIN

TLS = "security/tls.md"
AUTHENTICATION = "security/authentication.md"
REALM = DOMAIN.upper()
KRB5_CONF = f"""\
[libdefaults]
  default_realm = {REALM}
  dns_lookup_kdc = false
[realms]
  {REALM} = {{
    kdc = kdc.{DOMAIN}
  }}
[domain_realm]
  .{DOMAIN} = {REALM}
"""


def add_client_flags(host: Host, flags: list[str]) -> None:
    host.write("~/.profile", f'CLIENT_JVMFLAGS="$CLIENT_JVMFLAGS {" ".join(flags)}"\n', append=True)


def start_kdc(host: Host) -> None:
    host.spawn("krb5kdc -n", "/var/log/kdc.log")
    wait_until(lambda: host.succeeds("nc -z 127.0.0.1 88"), f"{host.name} listens")


class Open:
    """No encryption, no required authentication and no ACLs. The other modes extend it."""

    port = 2181
    hardened = False

    def __init__(self, kdc: Host) -> None:
        self.kdc = kdc

    def prepare(self) -> None:
        pass

    def settings(self) -> dict[str, str]:
        return {}

    def equip_server(self, host: Host) -> None:
        pass

    def equip_client(self, host: Host, identity: str | None) -> None:
        pass

    def equip_site(self, kdc: Host, hosts: list[Host]) -> None:
        pass

    def acl_id(self, identity: str) -> str:
        return "world:anyone"


class QuorumTls(Open):
    """The hardening checklist asks for TLS between the servers, however the clients authenticate."""

    hardened = True

    def prepare(self) -> None:
        self.kdc.run(manual.block(TLS, "certificate()"))

    def issue_certificate(self, host: Host, name: str, alternative_names: str, days: int = 365) -> None:
        """Leaves ca.pem and NAME.pem in the host's /tmp."""
        function = re.findall(r"^certificate\(\).*?^}$", manual.block(TLS, "certificate()"), re.MULTILINE | re.DOTALL)[0]
        self.kdc.run(f"cd tls\n{manual.adapt(function, {'-days 365': f'-days {days}'})}\ncertificate {name} {alternative_names}")
        for file in ("ca.pem", f"{name}.pem"):
            self.kdc.copy_to(host, f"tls/{file}", f"/tmp/{file}")

    def settings(self) -> dict[str, str]:
        keys = {key: value for key, value in manual.settings(TLS, "sslQuorum=true").items() if "quorum" in key.lower()}
        return keys | manual.inline_settings(TLS, "ssl.quorum.allowReverseDnsLookup")

    def equip_server(self, host: Host) -> None:
        self.issue_certificate(host, host.name, f"DNS:{host.fqdn},DNS:localhost")
        self.issue_certificate(host, "admin", f"DNS:admin.{DOMAIN}")
        host.run("cd /tmp\n" + manual.adapt(manual.block(TLS, "install -d"), {"zk1": host.name}) + "rm ./*.pem")


class MutualTls(QuorumTls):
    port = 2281

    def settings(self) -> dict[str, str]:
        keys = {key: value for key, value in manual.settings(TLS, "sslQuorum=true").items() if key.startswith(("ssl", "secure"))}
        return super().settings() | keys | manual.inline_settings(AUTHENTICATION, "X509AuthenticationProvider.superUser")

    def equip_server(self, host: Host) -> None:
        super().equip_server(host)
        host.write("conf/zookeeper-env.sh", manual.block(TLS, "CLIENT_JVMFLAGS="), append=True)

    def equip_client(self, host: Host, identity: str | None) -> None:
        properties = manual.adapt(manual.block(TLS, "zookeeper.clientCnxnSocket"), {"app.pem": f"{identity}.pem"}).splitlines()
        if identity:
            self.issue_certificate(host, identity, f"DNS:{host.fqdn}")
        else:
            self.kdc.copy_to(host, "tls/ca.pem", "/tmp/ca.pem")
            properties = [each for each in properties if "keyStore" not in each]
        host.run("mkdir /etc/paddock/tls; mv /tmp/*.pem /etc/paddock/tls")
        host.write("~/client.properties", "\n".join(properties) + "\n")
        add_client_flags(host, [f"-D{each}" for each in properties])

    def acl_id(self, identity: str) -> str:
        return f"x509:CN={identity}"


class Kerberos(QuorumTls):
    def prepare(self) -> None:
        super().prepare()
        self.kdc.write("/etc/krb5.conf", KRB5_CONF)
        self.kdc.run('mkdir /var/lib/krb5kdc /etc/krb5kdc; kdb5_util create -s -P "$(openssl rand -hex 16)"')
        start_kdc(self.kdc)

    def issue_keytab(self, host: Host, path: str, *principals: str) -> None:
        (host.root / "etc/krb5.conf").write_text(KRB5_CONF)
        self.kdc.run("rm -f keytab")
        for each in principals:
            self.kdc.run(f"kadmin.local getprinc {each} || kadmin.local addprinc -randkey {each}; kadmin.local ktadd -k keytab -norandkey {each}")
        self.kdc.copy_to(host, "keytab", path)

    def kinit(self, host: Host, identity: str) -> None:
        self.issue_keytab(host, "/tmp/user.keytab", identity)
        host.run(f"kinit -k -t /tmp/user.keytab {identity}; rm /tmp/user.keytab")

    def settings(self) -> dict[str, str]:
        names = ("enableSasl", "learnerRequireSasl", "serverRequireSasl", "kerberos.servicePrincipal")
        quorum = manual.inline_settings(AUTHENTICATION, *(f"quorum.auth.{name}" for name in names))
        super_user = f"superUser=admin@{REALM}"
        expect(super_user in manual.text(AUTHENTICATION), f"docs/{AUTHENTICATION} no longer has {super_user}")
        return super().settings() | quorum | manual.settings(AUTHENTICATION, "enforce.auth.enabled") | dict([super_user.split("=")])

    def equip_server(self, host: Host) -> None:
        """The server's user has a ticket of the super user, as when an operator works on that host."""
        super().equip_server(host)
        self.issue_keytab(host, "/etc/paddock/zookeeper.keytab", f"zookeeper/{host.fqdn}", f"zkquorum/{host.fqdn}")
        server = manual.adapt(self.jaas_section("Server"), {"zk1": host.name})
        quorum = [manual.adapt(server, {"Server {": name + " {", "zookeeper/": "zkquorum/"}) for name in ("QuorumServer", "QuorumLearner")]
        host.write("conf/jaas.conf", "".join([server, *quorum, self.jaas_section("Client")]))
        host.run(manual.adapt(manual.block(AUTHENTICATION, "chmod 600 conf/jaas.conf"), {"bin/zkServer.sh restart": ""}))
        host.write("conf/zookeeper-env.sh", 'CLIENT_JVMFLAGS="$CLIENT_JVMFLAGS -Djava.security.auth.login.config=/etc/paddock/jaas.conf"\n', append=True)
        self.kinit(host, "admin")

    def equip_client(self, host: Host, identity: str | None) -> None:
        if identity:
            host.write("~/client.conf", self.jaas_section("Client"))
            add_client_flags(host, ["-Djava.security.auth.login.config=$HOME/client.conf"])
            self.kinit(host, identity)

    def equip_site(self, kdc: Host, hosts: list[Host]) -> None:
        """A site that is cut off still needs service tickets, so it gets a copy of the KDC. All principals must exist by now."""
        for directory in ("/var/lib/krb5kdc", "/etc/krb5kdc"):
            self.kdc.copy_to(kdc, directory, directory)
        for host in hosts:
            (host.root / "etc/krb5.conf").write_text(KRB5_CONF.replace(self.kdc.fqdn, kdc.fqdn))
        start_kdc(kdc)

    def acl_id(self, identity: str) -> str:
        return f"sasl:{identity}@{REALM}"

    @staticmethod
    def jaas_section(name: str) -> str:
        return str(re.findall(rf"^{name} {{.*?^}};\n", manual.block(AUTHENTICATION, "Krb5LoginModule"), re.MULTILINE | re.DOTALL)[0])


BY_MODE: dict[str, type[Open]] = {"open": Open, "tls": MutualTls, "kerberos": Kerberos}
