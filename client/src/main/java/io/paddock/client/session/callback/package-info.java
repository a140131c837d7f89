/**
 * Runs the application's callbacks in the order of the responses and events, on a thread other than the I/O thread; see
 * {@link CallbackQueue}.
 *
 * <p><b>Owner:</b> stated in each class. <b>Uses:</b> {@code client}, {@code transport}, {@code common}.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.client.session.callback;
