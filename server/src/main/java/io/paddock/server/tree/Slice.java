package io.paddock.server.tree;

/**
 * The data of a znode, where it lies in an array that is only borrowed.
 *
 * @param in null if the data is null; the length is 0 then
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Slice(byte[] in, int from, int length) {
    /** All of that array, which may be null. */
    public static Slice of(byte[] data) {
        return new Slice(data, 0, data == null ? 0 : data.length);
    }
}
