package io.paddock.client.recipes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * Converts between a value and the data of a znode. A {@link NodeCache} takes a codec. With the rest of the API, call {@link #encode} and
 * {@link #decode} directly. An implementation must be thread-safe and must not block.
 */
public interface Codec<T> {

    /** Encodes a non-null value. */
    byte[] encode(T value);

    /** Decodes non-null data. Throws an unchecked exception if the data is invalid. */
    T decode(byte[] data);

    /** An encoding or decoding function. It may throw {@link IOException}, as JSON and Protobuf libraries do. */
    @FunctionalInterface
    interface Conversion<A, B> {
        /** Converts the input, or throws an exception if it is invalid. */
        B apply(A input) throws IOException;
    }

    /** Returns a codec made of two functions. It wraps their {@link IOException} in an {@link IllegalArgumentException}. */
    static <T> Codec<T> of(Conversion<T, byte[]> encoder, Conversion<byte[], T> decoder) {
        return new Codec<>() {
            @Override
            public byte[] encode(T value) {
                return convert(encoder, value);
            }

            @Override
            public T decode(byte[] data) {
                return convert(decoder, data);
            }
        };
    }

    /** Returns the codec that leaves the data as it is. */
    static Codec<byte[]> bytes() {
        return of(value -> value, data -> data);
    }

    /** Returns the codec for UTF-8 text. */
    static Codec<String> text() {
        return of(value -> value.getBytes(StandardCharsets.UTF_8), data -> new String(data, StandardCharsets.UTF_8));
    }

    /** Returns a codec for another type: {@code Codec.text().map(Integer::valueOf, String::valueOf)}. */
    default <U> Codec<U> map(Function<T, U> afterDecode, Function<U, T> beforeEncode) {
        return of(value -> encode(beforeEncode.apply(value)), data -> afterDecode.apply(decode(data)));
    }

    private static <A, B> B convert(Conversion<A, B> conversion, A input) {
        try {
            return conversion.apply(input);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
