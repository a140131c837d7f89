package io.paddock.client.cli.subtree;

import io.paddock.client.Children;
import io.paddock.client.Client;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.command.UnreadableZnodes;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Message;
import io.paddock.client.cli.output.Output;
import io.paddock.client.cli.output.Progress;
import io.paddock.client.cli.subtree.ChildrenFirst.Znode;

/** {@code find --delete}: chooses the znodes, and lists them or passes them to {@link CheckedDeletes}. Owned by the command's thread. */
final class Cleanup {

    private static final String SYSTEM = "/zookeeper";

    private final Invocation in;
    private final Client client;
    private final Filter filter;
    private final int znodesPerSecond;
    private final boolean dryRun;
    private final Output output;
    private final Walk<Children> walk;
    private final CleanupCounts counts;

    Cleanup(Invocation in, Filter filter, int znodesPerSecond, boolean dryRun) {
        this.in = in;
        this.client = in.client();
        this.filter = filter;
        this.znodesPerSecond = znodesPerSecond;
        this.dryRun = dryRun;
        this.output = dryRun ? in.pagedOutput() : in.output();
        this.walk = Walk.ofChildren(client).inPages();
        this.counts = new CleanupCounts(dryRun);
    }

    void run() throws CommandFailure, InterruptedException {
        String root = in.path();
        if (isSystem(root)) {
            throw new CommandFailure("find deletes nothing in " + SYSTEM + ", which belongs to the servers.");
        }
        UnreadableZnodes unreadable = new UnreadableZnodes(output);
        Progress progress = in.progress(() -> {
            long deleted = dryRun ? 0 : counts.deleted;
            return client.getAllChildrenNumber(root).thenApply(left -> deleted + left + 1);
        });
        walk.showing(dryRun ? in.unlessPiped(progress) : progress);
        boolean complete = false;
        try (CheckedDeletes deletes = new CheckedDeletes(client, output, counts, znodesPerSecond)) {
            new ChildrenFirst(
                            output,
                            unreadable,
                            step -> step.depth() == 1 && isSystem(step.path()),
                            znode -> decide(znode, deletes))
                    .run(walk, root);
            deletes.finish();
            complete = !output.isBroken();
        } finally {
            // After a failure or Ctrl-C, the user still needs to know what is gone.
            if (complete || (!dryRun && counts.deleted + counts.unanswered > 0)) {
                output.show(counts.summary(complete));
            }
        }
        unreadable.failIfAny();
        if (counts.refused > 0) {
            throw new CommandFailure(
                    "Some znodes stay, because you have no permission to delete them.",
                    "Run addauth as a user with delete permission on their parents.");
        } else if (!complete && !dryRun) {
            throw new CommandFailure("find stopped early, because its output is closed.");
        }
    }

    private boolean isSystem(String path) {
        return (client.chroot() + path + "/").startsWith(SYSTEM + "/");
    }

    private void decide(Znode znode, CheckedDeletes deletes) throws InterruptedException {
        String path = znode.path();
        if (znode.parent() == null || !filter.matches(path, znode.stat())) {
            znode.blockParent();
        } else if (znode.stat().ephemeralOwner() != 0) {
            counts.ephemeral++;
            znode.blockParent();
        } else if (znode.isBlocked()) {
            counts.keepParent(znode);
        } else if (dryRun) {
            boolean restarts = CleanupCounts.sequenceCounter(znode.stat()) > 0;
            output.show(new Message(
                    path + (restarts ? "  (its sequence numbers would restart)\n" : "\n"),
                    Fields.of("path", path).andStat(znode.stat()).and("restartsSequence", restarts)));
            counts.countDeleted(znode);
        } else {
            deletes.add(znode);
        }
    }
}
