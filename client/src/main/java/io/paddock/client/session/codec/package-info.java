/**
 * Translates between the client's values and the protocol's records: it builds requests, applies the chroot and reads
 * responses.
 *
 * <p><b>Owner:</b> none. <b>Uses:</b> {@code client}, {@code common}.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.client.session.codec;
