package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.List;

/**
 * What became of one operation of a {@link Multi} or {@link MultiRead}: a {@link MultiHeader} with the type of the result,
 * then the body. A failed operation, and each operation of a failed multi, has the type {@link OpCode#ERROR} and an {@link
 * ServerReply.ErrorReply}, whose code is 0 for operations before the one that failed.
 */
public record MultiResult(OpCode op, ServerReply body) {

    public static MultiResult failed(int err) {
        return new MultiResult(OpCode.ERROR, new ServerReply.ErrorReply(err));
    }

    static MultiResult read(MultiHeader header, OpCode op, WireInput in) {
        if (op == OpCode.ERROR) {
            return new MultiResult(op, ServerReply.ErrorReply.read(in));
        } else if (MultiRead.mayContain(op)) {
            // In Keeper's dialect, a failed read keeps its type and has no body.
            return header.err() != 0 ? failed(header.err()) : new MultiResult(op, ServerReply.read(op, in));
        }
        // Containers and znodes with a TTL are answered as those of create2.
        if (op.batch() == OpCode.Batch.NONE || op == OpCode.CREATE_CONTAINER || op == OpCode.CREATE_TTL) {
            throw new MalformedRecord("no operation of a multi has a result of type " + op);
        }
        return new MultiResult(op, ServerReply.read(op, in));
    }

    /** The list with its closing header. */
    static List<MultiResult> readList(WireInput in) {
        return OperationList.read(in, (header, op) -> read(header, op, in));
    }

    static void writeList(List<MultiResult> results, WireOutput out) {
        for (MultiResult result : results) {
            MultiHeader.ofResult(result.op, result.err()).write(out);
            result.body.write(out);
        }
        MultiHeader.CLOSING.write(out);
    }

    /** The error code, 0 if there is none. */
    public int err() {
        return body instanceof ServerReply.ErrorReply error ? error.err() : 0;
    }
}
