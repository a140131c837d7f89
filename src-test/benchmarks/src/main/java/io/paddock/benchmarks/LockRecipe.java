package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.RecipeClient;
import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.wire.WireInput;
import java.io.IOException;
import java.util.UUID;

/** Acquires a lock and releases it at once, with the same requests and znode names as Curator's mutex. */
final class LockRecipe implements RecipeClient {
    private static final int SEQUENCE_DIGITS = 10;

    private enum Step {
        CREATING,
        LISTING,
        WATCHING,
        WAITING,
        RELEASING
    }

    private final String lock;
    private final byte[] create;
    private final byte[] list;
    private Step step = Step.CREATING;
    private String own = "";

    /** @param lock a znode that is there */
    LockRecipe(String lock) {
        this.lock = lock;
        create = Frames.createSequentialEphemeral(lock + "/_c_" + UUID.randomUUID() + "-lock-");
        list = Frames.getChildrenWithStat(lock);
    }

    @Override
    public byte[] begin() {
        step = Step.CREATING;
        return create;
    }

    @Override
    public byte[] next(ReplyHeader header, WireInput body) throws IOException {
        if (step == Step.WATCHING && header.err() == ErrorCode.NO_NODE.code()) {
            return list();
        }
        RecipeClient.requireSuccess(header);
        return switch (step) {
            case CREATING -> {
                own = body.string();
                yield list();
            }
            case LISTING -> watchOrRelease(body);
            case WATCHING -> {
                step = Step.WAITING;
                yield null;
            }
            case WAITING -> list();
            case RELEASING -> DONE;
        };
    }

    private byte[] list() {
        step = Step.LISTING;
        return list;
    }

    private byte[] watchOrRelease(WireInput children) {
        int ownNumber = number(own);
        int nearest = -1;
        String before = null;
        for (String child : children.vector(WireInput::string)) {
            int number = number(child);
            if (number < ownNumber && number > nearest) {
                nearest = number;
                before = child;
            }
        }
        step = before == null ? Step.RELEASING : Step.WATCHING;
        return before == null ? Frames.delete(own) : Frames.watchData(lock + "/" + before);
    }

    private static int number(String name) {
        return Integer.parseInt(name, name.length() - SEQUENCE_DIGITS, name.length(), 10);
    }
}
