package io.paddock.server.storage;

import io.paddock.common.wire.BigEndian;
import java.nio.file.Path;

/**
 * Sound records that lie behind each other in one log file and have one zxid after the other, in their frames. A record is addressed by where
 * its payload starts. Filled by one thread, read by another, and used again.
 */
final class LogStretch {
    private byte[] frames = {};
    private int length;
    private int count;
    private long firstZxid;
    private Path file;
    private long offset;

    /** Takes a copy of so many frames in the place of those that it had. */
    void hold(byte[] in, int from, int newLength, int newCount, long newFirstZxid) {
        // Most nearly fill the reader's window. The others get no more room than they need, since many of them may be
        // kept.
        int window = LogFileReader.BUFFER_BYTES;
        int room = newLength > window - window / 4 ? Math.max(window, newLength) : newLength;
        if (frames.length != room) {
            frames = new byte[room];
        }
        System.arraycopy(in, from, frames, 0, newLength);
        length = newLength;
        count = newCount;
        firstZxid = newFirstZxid;
    }

    /** Where they are from. */
    void place(Path newFile, long newOffset) {
        file = newFile;
        offset = newOffset;
    }

    int count() {
        return count;
    }

    byte[] frames() {
        return frames;
    }

    /** Of all payloads together. */
    long payloadBytes() {
        return length - (long) LogFormat.FRAME_BYTES * count;
    }

    int first() {
        return LogFormat.PREFIX_BYTES;
    }

    /** Where the payload of that record ends. */
    int end(int record) {
        return record + BigEndian.int32(frames, record - Integer.BYTES);
    }

    int next(int record) {
        return end(record) + LogFormat.FRAME_BYTES;
    }

    long firstZxid() {
        return firstZxid;
    }

    Path file() {
        return file;
    }

    /** Where it ends in its file. */
    long endOffset() {
        return offset + length;
    }

    /** Names the place of that record. */
    DamagedData damage(int record, long zxid, String problem) {
        return Damage.inTransaction(file, offset + record - first(), zxid, problem);
    }
}
