package io.paddock.client.micrometer;

import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.RefusedException;
import io.paddock.common.OpCode;
import java.util.Locale;
import java.util.concurrent.CancellationException;

/** The names of operations and their outcomes in metrics and traces. */
final class Operations {

    private Operations() {}

    /** Returns the operation's tag value, such as {@code get_data}. There are about 30 different values. */
    static String name(OpCode operation) {
        return operation.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the outcome's tag value. {@code failure} is null if the request succeeded. */
    static String outcome(Throwable failure) {
        if (failure == null) {
            return "ok";
        } else if (failure instanceof RefusedException) {
            return "refused";
        } else if (failure instanceof DidNotHappenException) {
            return "did_not_happen";
        } else if (failure instanceof MayHaveHappenedException) {
            return "may_have_happened";
        }
        return failure instanceof CancellationException ? "cancelled" : "failed";
    }
}
