package io.paddock.server.runtime;

/** Clients are to authenticate by a scheme that this server does not have: none of them could ever send a request. */
public final class UnavailableScheme extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnavailableScheme(String scheme) {
        super(
                "Authentication scheme " + scheme + " is not available. Enable it with authProvider.<name>=<class>,"
                        + " or remove it from enforce.auth.schemes. sessionRequireClientSASLAuth=true also requires the sasl scheme.");
    }
}
