package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.CheckVersion;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetAllChildrenNumber;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.WatchType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Random requests on a few znodes with random ACLs, and the identities of their clients. {@link AclModel} checks the writes instead of the
 * linearizability search.
 */
final class AclRequests {
    /** Two parents, and then their children. Only children are ephemeral. */
    static final List<Path> PATHS =
            Stream.of("/p0", "/p1", "/p0/a", "/p0/b", "/p1/a").map(Path::of).toList();

    private static final int PARENTS = 2;
    /** One user has two passwords, and so two identities. */
    private static final List<String> CREDENTIALS = List.of("ann:1", "ann:2", "bob:3");

    private static final List<String> ADDRESSES = List.of("10.0.0.1", "10.0.0.130", "10.0.1.1");
    private static final List<String> NETWORKS = List.of("10.0.0.1", "10.0.0.0/24", "10.0.0.128/25", "10.0.0.0/23");
    private static final List<AuthId> INVALID_IDS = List.of(
            new AuthId("world", "ann"),
            new AuthId("digest", "ann"),
            new AuthId("ip", "10.0.0"),
            new AuthId("super", ""));

    private final Luck luck;
    private final Workload workload;
    private final List<AuthId> identities;

    AclRequests(Luck luck, Workload workload) {
        this.luck = luck;
        this.workload = workload;
        AuthId address = new AuthId("ip", any(ADDRESSES));
        this.identities = luck.chance(0.1) ? List.of(address, new AuthId("super", "")) : List.of(address);
    }

    /** The identities with which each connection of this client starts. */
    List<AuthId> identities() {
        return identities;
    }

    /** Chooses how the next connection authenticates. A client without credentials can add them again, and so gains access many times. */
    void beforeConnect(ClientSession session) {
        session.authenticateAfterWatches(luck.chance(0.6));
        if (luck.chance(0.2)) {
            session.forgetCredentials();
        }
    }

    /** Entries of the scheme auth can be left out, because the check of refusals for space does not know their size. */
    void send(ClientSession session, boolean usesAuthScheme) {
        if (luck.chance(0.1) && session.credentialCount() < 2) {
            session.addCredentials(any(CREDENTIALS));
            workload.reached(RarePath.CREDENTIALS_ADDED);
        } else if (luck.chance(0.5)) {
            session.send(read());
        } else {
            session.send(write(usesAuthScheme), this::onWritten);
        }
    }

    private ClientRequest write(boolean usesAuthScheme) {
        if (luck.chance(0.25)) {
            return new SetAcl(any(PATHS), acl(usesAuthScheme), version());
        } else if (luck.chance(0.7)) {
            return change(usesAuthScheme);
        }
        List<ClientRequest> ops = new ArrayList<>();
        for (int left = 2 + luck.below(2); left > 0; left--) {
            ops.add(luck.chance(0.25) ? new CheckVersion(any(PATHS), version()) : change(usesAuthScheme));
        }
        return new Multi(ops);
    }

    private void onWritten(Response response) {
        if (response.errOfAnyPart() == ErrorCode.NO_AUTH.code()) {
            workload.reached(response.err() == 0 ? RarePath.MULTI_DENIED : RarePath.WRITE_DENIED);
        } else if (response.errOfAnyPart() == ErrorCode.INVALID_ACL.code()) {
            workload.reached(RarePath.ACL_INVALID);
        }
    }

    private ClientRequest change(boolean usesAuthScheme) {
        int index = luck.below(PATHS.size());
        Path path = PATHS.get(index);
        return switch (luck.below(3)) {
            case 0 ->
                new Create(
                        OpCode.CREATE,
                        path,
                        data(),
                        acl(usesAuthScheme),
                        index >= PARENTS && luck.chance(0.2) ? 1 : 0,
                        0);
            case 1 -> new SetData(path, data(), version());
            default -> new Delete(path, version());
        };
    }

    private ClientRequest read() {
        Path path = any(PATHS);
        boolean watch = luck.chance(0.6);
        return switch (luck.below(13)) {
            case 0, 1, 2 -> new GetData(path, watch);
            case 3, 4 -> new Exists(path, watch);
            case 5, 6 -> new GetChildren(path, watch);
            case 7, 10 -> new GetAcl(path);
            case 8 -> new GetAllChildrenNumber(path);
            case 9 -> new MultiRead(List.of(new GetData(path, false), new GetChildren(any(PATHS), false)));
            default ->
                luck.chance(0.3)
                        ? new AddWatch(path, watch ? AddWatchMode.PERSISTENT : AddWatchMode.PERSISTENT_RECURSIVE)
                        : new RemoveWatches(path, WatchType.ANY);
        };
    }

    /** Most lists let everybody change them, or the znodes would soon be locked for the rest of the run. */
    private List<Acl> acl(boolean usesAuthScheme) {
        List<Acl> acl = new ArrayList<>();
        if (luck.chance(0.85)) {
            acl.add(new Acl(Acl.ADMIN | (luck.chance(0.5) ? Acl.WRITE | Acl.CREATE | Acl.DELETE : 0), AuthId.ANYONE));
        }
        for (int left = luck.below(4); left > 0; left--) {
            acl.add(new Acl(luck.chance(0.4) ? Acl.ALL : luck.below(Acl.ALL + 1), id(usesAuthScheme)));
        }
        return acl;
    }

    private AuthId id(boolean usesAuthScheme) {
        if (luck.chance(0.02)) {
            return any(INVALID_IDS);
        }
        return switch (luck.below(8)) {
            case 0 -> AuthId.ANYONE;
            case 1, 2 -> new AuthId("ip", any(NETWORKS));
            case 3 -> usesAuthScheme ? new AuthId("auth", "") : AuthId.ANYONE;
            default -> Caller.digest(any(CREDENTIALS));
        };
    }

    private int version() {
        return luck.chance(0.85) ? -1 : luck.below(2);
    }

    private byte[] data() {
        return Integer.toString(luck.below(1_000)).getBytes(StandardCharsets.US_ASCII);
    }

    private <T> T any(List<T> choices) {
        return choices.get(luck.below(choices.size()));
    }
}
