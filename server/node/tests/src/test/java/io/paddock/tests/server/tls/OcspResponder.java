package io.paddock.tests.server.tls;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.bouncycastle.asn1.x509.AccessDescription;
import org.bouncycastle.asn1.x509.AuthorityInformationAccess;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.ocsp.BasicOCSPRespBuilder;
import org.bouncycastle.cert.ocsp.CertificateStatus;
import org.bouncycastle.cert.ocsp.OCSPReq;
import org.bouncycastle.cert.ocsp.OCSPRespBuilder;
import org.bouncycastle.cert.ocsp.Req;
import org.bouncycastle.cert.ocsp.RespID;
import org.bouncycastle.cert.ocsp.RevokedStatus;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A local OCSP responder (RFC 6960), which reports whether the certificates of a CA are revoked. Owned by its test. */
final class OcspResponder implements AutoCloseable {

    /** Java ignores a revocation unless its time, in whole seconds, is before the start of the check. */
    static final Instant REVOKED_AT = Instant.parse("2020-01-01T00:00:00Z");

    private static final String ACCESS_OID = "1.3.6.1.5.5.7.1.1";

    private final X509Bundle authority;
    private final HttpServer http;
    private final Set<BigInteger> revoked = ConcurrentHashMap.newKeySet();
    private final AtomicInteger answers = new AtomicInteger();

    OcspResponder(X509Bundle authority) throws IOException {
        this.authority = authority;
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", this::answer);
        http.start();
    }

    /** Says in a certificate that this is who to ask about it. */
    CertificateBuilder namedIn(CertificateBuilder certificate) throws IOException {
        GeneralName address = new GeneralName(
                GeneralName.uniformResourceIdentifier,
                "http://127.0.0.1:" + http.getAddress().getPort() + "/");
        return certificate.addExtensionOctetString(
                ACCESS_OID, false, new AuthorityInformationAccess(AccessDescription.id_ad_ocsp, address).getEncoded());
    }

    void revoke(X509Bundle certificate) {
        revoked.add(certificate.getCertificate().getSerialNumber());
    }

    int answers() {
        return answers.get();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getRawPath().substring(1);
        byte[] request = exchange.getRequestMethod().equals("GET")
                ? Base64.getDecoder().decode(URLDecoder.decode(path, StandardCharsets.US_ASCII))
                : exchange.getRequestBody().readAllBytes();
        byte[] response = answer(new OCSPReq(request));
        answers.incrementAndGet(); // Before it is sent: whoever has got it may ask for the count.
        exchange.getResponseHeaders().set("Content-Type", "application/ocsp-response");
        exchange.sendResponseHeaders(200, response.length);
        exchange.getResponseBody().write(response);
        exchange.close();
    }

    private byte[] answer(OCSPReq request) throws IOException {
        try {
            X509CertificateHolder own = new JcaX509CertificateHolder(authority.getCertificate());
            BasicOCSPRespBuilder answer = new BasicOCSPRespBuilder(new RespID(own.getSubject()));
            Date now = Date.from(Instant.now());
            for (Req asked : request.getRequestList()) {
                boolean bad = revoked.contains(asked.getCertID().getSerialNumber());
                answer.addResponse(
                        asked.getCertID(), bad ? new RevokedStatus(Date.from(REVOKED_AT)) : CertificateStatus.GOOD);
            }
            var signer = new JcaContentSignerBuilder("SHA256withECDSA")
                    .build(authority.getKeyPair().getPrivate());
            return new OCSPRespBuilder()
                    .build(OCSPRespBuilder.SUCCESSFUL, answer.build(signer, new X509CertificateHolder[] {own}, now))
                    .getEncoded();
        } catch (Exception e) {
            throw new IOException("cannot build the OCSP response", e);
        }
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
