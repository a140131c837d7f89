/**
 * What the recipes need from an implementation of the client beyond its public methods. It keeps them independent of the application's threads.
 *
 * <p><b>Owner:</b> none. <b>Uses:</b> {@code client}.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.client.support;
