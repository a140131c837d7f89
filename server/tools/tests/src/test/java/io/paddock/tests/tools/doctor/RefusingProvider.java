package io.paddock.tests.tools.doctor;

import io.paddock.server.auth.provider.AuthProvider;
import io.paddock.server.auth.provider.AuthRequest;
import java.util.List;

/** A valid provider for the doctor to find. It authenticates no client. */
public final class RefusingProvider implements AuthProvider {

    @Override
    public String scheme() {
        return "refusing";
    }

    @Override
    public List<String> authenticate(AuthRequest request) {
        return List.of();
    }
}
