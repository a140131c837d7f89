package io.paddock.client.cli.nodes;

import io.paddock.client.cli.command.Invocation;
import io.paddock.client.cli.command.UsageFailure;
import java.util.Set;

/** The way of old scripts to ask for a watch: any second word behind the path (specification, cli 7). */
final class OldWatchWord {

    /** At the prompt, any other word is probably the rest of a path with a space. */
    private static final Set<String> USUAL = Set.of("true", "watch", "1");

    private OldWatchWord() {}

    /** True if a watch is wanted, by {@code -w} or the old way, which is told to be old. */
    static boolean isWatched(Invocation in, String old, String better) throws UsageFailure {
        if (in.count() > 1) {
            if (in.isInteractive() && !USUAL.contains(in.word(1))) {
                throw UsageFailure.tooManyArguments(in.spec());
            }
            in.output().error(old + " has been deprecated. Please use " + better + " instead.");
        }
        return in.count() > 1 || in.has("w");
    }
}
