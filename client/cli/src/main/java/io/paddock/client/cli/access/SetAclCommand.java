package io.paddock.client.cli.access;

import io.paddock.client.Children;
import io.paddock.client.ClientException;
import io.paddock.client.cli.command.Command;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.CommandSpec;
import io.paddock.client.cli.command.ErrorTexts;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Message;
import io.paddock.client.cli.output.StatView;
import io.paddock.client.cli.subtree.Step;
import io.paddock.client.cli.subtree.Walk;
import io.paddock.client.compound.RequestWindow;
import io.paddock.common.Acl;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** {@code setAcl}. */
public final class SetAclCommand implements Command {

    private static final CommandSpec SPEC = CommandSpec.of(
                    "setAcl", "[-s] [-v version] [-R] path acl", "Sets the ACL of a znode.")
            .flag("s", "Print znode stats additionally")
            .value("v", "Set with an expected ACL version")
            .flag("R", "Recursive: also set the ACL of all descendants")
            .examples("setAcl /app world:anyone:r,digest:bob:HASH:cdrwa", "setAcl -R /app auth::cdrwa")
            .needs(2);

    private static final int WRITES_IN_FLIGHT_MAX = 128;

    private record Write(String path, CompletableFuture<?> result) {}

    @Override
    public CommandSpec spec() {
        return SPEC;
    }

    @Override
    public void run(Invocation in) throws CommandFailure, InterruptedException {
        String path = in.path();
        List<Acl> acl = AclText.parse(in.word(1), in.output());
        int version = in.number("v", -1);
        if (acl.isEmpty()) {
            throw new CommandFailure("Acl is not valid : null", "Write it as world:anyone:cdrwa");
        }
        if (in.has("R")) {
            setAll(in, path, acl, version);
            return;
        }
        var stat = in.blocking().setAcl(path, acl, version);
        if (in.has("s")) {
            in.output().show(new StatView(path, stat));
        }
    }

    /** Keeps several writes in flight, so that they share an fsync. Continues after a znode that refuses the change, and fails at the end. */
    private static void setAll(Invocation in, String path, List<Acl> acl, int version)
            throws CommandFailure, InterruptedException {
        AtomicBoolean failed = new AtomicBoolean();
        Deque<Write> writes = new ArrayDeque<>();
        long aclBytes = RequestWindow.bytesOf(acl);
        try {
            Walk.ofChildren(in.client()).showing(in.progress(path)).run(path, (Step step, Children children) -> {
                long fitting = RequestWindow.BYTES / RequestWindow.bytesOf(step.path(), aclBytes);
                while (!writes.isEmpty() && writes.size() >= Math.min(fitting, WRITES_IN_FLIGHT_MAX)) {
                    await(in, writes.remove(), failed);
                }
                writes.add(new Write(step.path(), in.client().setAcl(step.path(), acl, version)));
                return true;
            });
        } finally {
            for (Write write : writes) {
                await(in, write, failed);
            }
        }
        if (failed.get()) {
            throw CommandFailure.alreadyReported();
        }
    }

    private static void await(Invocation in, Write write, AtomicBoolean failed) throws InterruptedException {
        try {
            in.blocking().await(write.result());
        } catch (ClientException e) {
            failed.set(true);
            in.output()
                    .show(new Message(
                            "KeeperErrorCode = " + ErrorTexts.name(e) + " for " + write.path() + separator(in),
                            Fields.of("path", write.path())
                                    .and("error", ErrorTexts.name(e))
                                    .and("code", e.code())));
        }
    }

    /** Scripts know these lines without an end; people had better see one. */
    private static String separator(Invocation in) {
        return in.output().isTerminal() ? "\n" : "";
    }
}
