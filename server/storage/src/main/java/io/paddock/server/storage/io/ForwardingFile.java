package io.paddock.server.storage.io;

import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Passes each call to another file. It offers no direct I/O, which would bypass the wrapper. */
public interface ForwardingFile extends DiskFile {

    DiskFile file();

    @Override
    default int read(long position, ByteBuffer into) throws IOException {
        return file().read(position, into);
    }

    @Override
    default long size() throws IOException {
        return file().size();
    }

    @Override
    default void write(long position, ByteBuffer from) throws IOException {
        file().write(position, from);
    }

    @Override
    default void truncate(long size) throws IOException {
        file().truncate(size);
    }

    @Override
    default void close() throws IOException {
        file().close();
    }

    @Override
    default void force() throws IOException {
        file().force();
    }
}
