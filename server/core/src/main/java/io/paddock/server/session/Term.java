package io.paddock.server.session;

import io.paddock.server.replica.Submission;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.session.pipeline.ReadGate;
import io.paddock.server.tree.Tree;
import java.util.function.Consumer;

/**
 * The handles that a {@link SessionShard} needs during one <em>term</em>: a span of time in which the server serves clients without
 * interruption. This is unrelated to a leader's epoch.
 *
 * @param gate the tree lock
 * @param start the position at which the shard begins to follow the linked list of applied batches
 * @param onPassed receives each batch that the shard has finished; the shard needs no earlier batch
 */
public record Term(Tree tree, ReadGate gate, Submission.Port replica, Applied start, Consumer<Applied> onPassed) {}
