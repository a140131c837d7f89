package io.paddock.client.cli.command;

import io.paddock.client.ClientException;
import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Output;
import io.paddock.client.cli.output.Style;
import io.paddock.client.cli.output.View;
import io.paddock.common.ErrorCode;

/** Says why a command did not succeed, on standard error: a line that scripts know, and on a terminal one with advice. */
public final class Failures {

    private Failures() {}

    /**
     * A failure in both forms.
     *
     * @param name what programs tell it by
     * @param code of the protocol; null if the command failed by itself
     * @param path null if there is none
     * @param message what people read, and scripts know
     * @param hint what to try; null for none
     */
    private record Failure(String error, Integer code, String path, String message, String hint) implements View {

        @Override
        public String text(Style style) {
            return message + "\n";
        }

        @Override
        public Object json() {
            return Fields.of("error", error)
                    .and("code", code)
                    .and("path", path)
                    .and("message", message)
                    .and("hint", hint);
        }
    }

    /** The call is null if the command has not started. */
    static void report(Output output, ClientException failure, Invocation call) {
        if (call != null && failure.is(ErrorCode.CONNECTION_LOSS) && call.suspicion() != null) {
            reportWithHint(output, failure, call.suspicion());
        } else if (call != null && output.showsHints()) {
            reportWithHint(output, failure, PathAdvice.hint(call, failure));
        } else {
            reportWithHint(output, failure, ErrorTexts.hint(failure));
        }
    }

    /** For a command that knows better what to try. The hint may be null. */
    public static void reportWithHint(Output output, ClientException failure, String hint) {
        boolean lost = failure.is(ErrorCode.CONNECTION_LOSS);
        output.failure(
                new Failure(ErrorTexts.name(failure), failure.code(), failure.path(), ErrorTexts.text(failure), hint));
        if (hint == null) {
            return;
        }
        boolean unreadable = failure.is(ErrorCode.MARSHALLING_ERROR);
        boolean refused = failure.is(ErrorCode.AUTH_FAILED) || failure.is(ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH);
        if ((lost || unreadable || refused) && !output.isJson()) {
            output.error(hint); // Without a terminal too: what is wrong stands nowhere else.
        } else {
            output.hint(hint);
        }
    }

    /** The name is what programs tell it by; the hint may be null. */
    public static void report(Output output, String name, String message, String hint) {
        output.failure(new Failure(name, null, null, message, hint));
        if (hint != null) {
            output.hint(hint);
        }
    }
}
