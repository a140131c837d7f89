/**
 * The operations that the recipes need from a client implementation beyond its public methods. They make the recipes independent of the
 * application's threads.
 *
 * <p><b>Owner:</b> none. <b>Uses:</b> {@code client}.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.client.support;
