package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.RecipeClient;
import io.paddock.common.ErrorCode;
import io.paddock.common.Stat;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.wire.WireInput;
import java.io.IOException;

/** Reads a znode and writes it with the version that was read. Retries if another client has written first. */
final class CounterRecipe implements RecipeClient {
    private final String counter;
    private final byte[] read;
    private boolean writing;

    /** @param counter a znode that is there */
    CounterRecipe(String counter) {
        this.counter = counter;
        read = Frames.getData(counter);
    }

    @Override
    public byte[] begin() {
        writing = false;
        return read;
    }

    @Override
    public byte[] next(ReplyHeader header, WireInput body) throws IOException {
        if (header.err() == ErrorCode.BAD_VERSION.code()) {
            return begin();
        }
        RecipeClient.requireSuccess(header);
        if (writing) {
            return DONE;
        }
        writing = true;
        byte[] data = body.buffer();
        return Frames.setData(counter, data, Stat.read(body).version());
    }
}
