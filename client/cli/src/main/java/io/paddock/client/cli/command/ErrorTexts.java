package io.paddock.client.cli.command;

import io.paddock.client.ClientException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;

/** What a failure of the client is called (specification, cli 8), and what to try next. */
public final class ErrorTexts {

    private ErrorTexts() {}

    /** One line, as scripts know it. */
    public static String text(ClientException failure) {
        String path = failure.path();
        ErrorCode error = failure.error();
        if (error == null) {
            return "KeeperErrorCode = " + name(failure) + suffix(path);
        }
        return switch (error) {
            case NO_NODE -> "Node does not exist: " + path;
            case NODE_EXISTS -> "Node already exists: " + path;
            case NOT_EMPTY -> "Node not empty: " + path;
            case NO_CHILDREN_FOR_EPHEMERALS -> "Ephemerals cannot have children: " + path;
            case BAD_VERSION -> "version No is not valid : " + orEmpty(path);
            case NO_AUTH -> "Insufficient permission : " + orEmpty(path);
            case INVALID_ACL -> "Acl is not valid : " + path;
            case BAD_ARGUMENTS -> "Arguments are not valid : " + orEmpty(path);
            case NOT_READ_ONLY -> "Not a read-only call: " + path;
            case QUOTA_EXCEEDED -> "Quota has exceeded : " + path;
            case NEW_CONFIG_NO_QUORUM ->
                "No quorum of new config is connected and up-to-date with the leader of last commmitted config"
                        + " - try invoking reconfiguration after new servers are connected and synced";
            case RECONFIG_IN_PROGRESS ->
                "Another reconfiguration is in progress -- concurrent reconfigs not supported (yet)";
            default -> "KeeperErrorCode = " + name(failure) + suffix(path);
        };
    }

    /** The name of an error as the usual message has it; those that our servers and client never give are known too. */
    public static String name(ClientException failure) {
        return switch (failure.code()) {
            case -1 -> "SystemError";
            case -2 -> "RuntimeInconsistency";
            case -3 -> "DataInconsistency";
            case -4 -> "ConnectionLoss";
            case -5 -> "MarshallingError";
            case -6 -> "Unimplemented";
            case -7 -> "OperationTimeout";
            case -8 -> "BadArguments";
            case -12 -> "UnknownSession";
            case -13 -> "NewConfigNoQuorum";
            case -14 -> "ReconfigInProgress";
            case -100 -> "APIError";
            case -101 -> "NoNode";
            case -102 -> "NoAuth";
            case -103 -> "BadVersion";
            case -108 -> "NoChildrenForEphemerals";
            case -110 -> "NodeExists";
            case -111 -> "Directory not empty";
            case -112 -> "Session expired";
            case -113 -> "Invalid callback";
            case -114 -> "InvalidACL";
            case -115 -> "AuthFailed";
            case -118 -> "Session moved";
            case -119 -> "Not a read-only call";
            case -120 -> "Ephemeral node on local session";
            case -121 -> "No such watcher";
            case -122 -> "Unknown error REQUESTTIMEOUT"; // ZooKeeper's client has no name for its own code.
            case -123 -> "Reconfig is disabled";
            case -124 -> "Session closed because client failed to authenticate";
            case -125 -> "Quota has exceeded";
            case -127 -> "Op throttled due to high load";
            default -> "Unknown error " + failure.code();
        };
    }

    /** What to try, as a sentence; null if nothing comes to mind. */
    public static String hint(ClientException failure) {
        return hint(failure, failure.path());
    }

    /** @param path the path to name, or null */
    static String hint(ClientException failure, String path) {
        if (failure instanceof MayHaveHappenedException && failure.operation().kind() == OpCode.Kind.WRITE) {
            return failure.getMessage() + ". The request may have been applied; check before you retry.";
        }
        return switch (failure.code()) {
            case -1, -2, -3, -100 -> "The server had an internal error; see its log.";
            case -4 -> failure.getMessage();
            case -5 -> tooLarge(failure);
            case -6 -> "The server does not support this operation, or has it disabled.";
            case -7, -122 -> "The request timed out and may have been applied; check before you retry.";
            case -8 -> "The server rejected the arguments; some paths below /zookeeper cannot be changed.";
            case -12, -112, -118 -> "connect opens a new session.";
            case -101 -> "ls " + parent(path) + " lists the existing znodes.";
            case -102 ->
                "An ACL or the server's access policy denies this. "
                        + (path == null ? "" : "getAcl " + path + " shows the ACL; ")
                        + "paddock access lists the policy's refusals; addauth SCHEME AUTH authenticates you.";
            case -103 ->
                path == null ? "config shows the current version." : "stat " + path + " shows the current version.";
            case -108 -> "An ephemeral znode cannot have children; create the parent without -e.";
            case -110 -> "set " + orWord(path) + " DATA changes it.";
            case -111 -> "deleteall " + orWord(path) + " deletes its children too.";
            case -114 -> "Write it as world:anyone:cdrwa; auth::cdrwa needs addauth first.";
            case -115 ->
                "Authentication failed: " + failure.reason()
                        + (failure.operation() != OpCode.AUTH
                                        && System.getProperty("java.security.auth.login.config") != null
                                ? ". The JAAS file is read when the shell starts."
                                : ". Run connect for a new session, then addauth with the correct password.");
            case -119 -> "This server has no quorum and is read-only; status shows its address.";
            case -120 ->
                "A local session cannot own ephemeral znodes; set localSessionsUpgradingEnabled=true on the servers.";
            case -121 -> "addWatch " + orWord(path) + " sets one.";
            case -123 -> "Set reconfigEnabled=true on all servers.";
            case -124 ->
                "The server requires authentication: use SASL with a JAAS file, or another scheme that it accepts.";
            case -125 ->
                "A quota is reached, or the ensemble's tree or disk is full. listquota PATH shows a quota, and"
                        + " du -n 10 / the largest subtrees. Deletes still work; see docs/operations/limits.md.";
            case -127 -> "The server is busy: try it again later.";
            default -> null;
        };
    }

    private static String tooLarge(ClientException failure) {
        return failure.getMessage().replace(" (ClientBuilder.replyBytesMax)", "")
                + ". Set jute.maxbuffer in the client configuration to change the size limit.";
    }

    private static String suffix(String path) {
        return path == null ? "" : " for " + path;
    }

    private static String orEmpty(String path) {
        return path == null ? "" : path;
    }

    private static String orWord(String path) {
        return path == null ? "PATH" : path;
    }

    private static String parent(String path) {
        int slash = path == null ? -1 : path.lastIndexOf('/');
        return slash <= 0 ? "/" : path.substring(0, slash);
    }
}
