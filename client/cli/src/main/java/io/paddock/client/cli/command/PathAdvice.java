package io.paddock.client.cli.command;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.cli.line.TypedWord;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;

/**
 * Builds hints for errors that concern a path. The user may paste a suggested path, so each path is quoted and checked with the server
 * first.
 */
final class PathAdvice {

    private PathAdvice() {}

    /** Returns a hint for the failed command, or null if there is none. */
    static String hint(Invocation call, ClientException failure) {
        String path = failure.path();
        if (path == null || !path.startsWith("/")) {
            return ErrorTexts.hint(failure);
        }
        boolean creates = call.spec().name().equals("create");
        if (failure.is(ErrorCode.NO_NODE)) {
            String ancestor = existingAncestor(call.client(), path);
            return ancestor == null
                    ? missingRoot(call.client())
                    : (creates ? "create -p creates the missing parents; " : "") + "ls " + ancestor
                            + " lists the existing znodes.";
        } else if (failure.is(ErrorCode.NO_AUTH) && (creates || failure.operation() == OpCode.DELETE)) {
            return ErrorTexts.hint(failure, existingAncestor(call.client(), path)); // The parent's ACL applies.
        }
        return ErrorTexts.hint(failure, TypedWord.quote(path));
    }

    /** Suggests the corrected path. Returns null if the command would fail with that path too. */
    static String hint(Invocation call, PathCheck.Misspelled failure) {
        boolean usable = call.spec().name().equals("create") || exists(call.client(), failure.corrected());
        return usable && !failure.corrected().isEmpty() ? "Try " + TypedWord.quote(failure.corrected()) : null;
    }

    private static String missingRoot(Client client) {
        return client.chroot().isEmpty() ? null : "Check that the chroot of the connect string exists.";
    }

    /** Returns the deepest existing ancestor of the path, quoted, or null if none is found. */
    private static String existingAncestor(Client client, String path) {
        String found = null;
        for (int slash = 0; slash >= 0; slash = path.indexOf('/', slash + 1)) {
            String ancestor = path.substring(0, Math.max(1, slash));
            if (!exists(client, ancestor)) {
                break;
            }
            found = TypedWord.quote(ancestor);
        }
        return found;
    }

    private static boolean exists(Client client, String path) {
        try {
            return client.blocking().exists(path).isPresent();
        } catch (ClientException e) {
            return e.is(ErrorCode.NO_AUTH);
        } catch (IllegalArgumentException invalidPath) {
            return false;
        } catch (InterruptedException e) {
            return false; // Ctrl-C cancels only the lookup, because the command has already failed.
        }
    }
}
