package io.paddock.server.session;

import io.paddock.server.replica.Submission;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.session.pipeline.ReadGate;
import io.paddock.server.tree.Tree;
import java.util.function.Consumer;

/**
 * A shard's access to the replica during one period in which the server serves clients.
 *
 * @param start where the shard begins to follow the stream
 * @param onPassed receives each batch that the shard has finished; the shard needs no earlier batch
 */
public record Term(Tree tree, ReadGate gate, Submission.Port replica, Applied start, Consumer<Applied> onPassed) {}
