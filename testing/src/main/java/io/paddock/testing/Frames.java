package io.paddock.testing;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.WatcherEvent;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** Describes requests, responses and watch events as text (client protocol, sections 2 to 5). */
final class Frames {

    static final int EVENT_XID = -1;
    static final int PING_XID = -2;

    /** Requests that do not begin with a path. */
    private static final Set<OpCode> PATHLESS = EnumSet.of(
            OpCode.MULTI,
            OpCode.MULTI_READ,
            OpCode.AUTH,
            OpCode.SASL,
            OpCode.SET_WATCHES,
            OpCode.SET_WATCHES2,
            OpCode.RECONFIG,
            OpCode.WHO_AM_I,
            OpCode.GET_WRITE_RESULT,
            OpCode.PING,
            OpCode.CLOSE_SESSION);

    private Frames() {}

    /** @param body the request after its header */
    static String request(int code, WireInput body) {
        OpCode type = OpCode.of(code);
        if (type == null) {
            return "operation " + code;
        }
        String name = type.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        if (PATHLESS.contains(type)) {
            return name;
        }
        try {
            return name + " " + body.string();
        } catch (MalformedRecord broken) {
            return name + " (malformed)";
        }
    }

    static String outcome(int error, long zxid) {
        if (error == 0) {
            return "ok, zxid 0x" + Long.toHexString(zxid);
        }
        for (ErrorCode code : ErrorCode.values()) {
            if (code.code() == error) {
                return code.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            }
        }
        return "error " + error;
    }

    static String event(WireInput body) {
        WatcherEvent event = WatcherEvent.read(body);
        return event.type().name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + event.path();
    }
}
