package io.paddock.server.auth.provider;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;

/** A client's credentials, and facts about its connection. Immutable. */
public final class AuthRequest {

    private final byte[] credentials;
    private final InetAddress address;
    private final List<X509Certificate> certificates;

    /** The server creates the requests. The constructor is public for the tests of providers. */
    public AuthRequest(byte[] credentials, InetAddress address, List<X509Certificate> certificates) {
        this.credentials = credentials.clone();
        this.address = Objects.requireNonNull(address, "address");
        this.certificates = List.copyOf(certificates);
    }

    /** Returns a copy of the bytes that the client sent. The array may be empty. */
    public byte[] credentials() {
        return credentials.clone();
    }

    /** Returns the client's IP address. */
    public InetAddress address() {
        return address;
    }

    /** Returns the chain that the server verified in the TLS handshake, with the client's certificate first. The list is empty without one. */
    public List<X509Certificate> certificates() {
        return certificates;
    }
}
