/**
 * The client's rules for writes whose responses were lost with a connection: {@link WriteLedger}. They are deterministic, and are here so that the
 * client library and the simulator run the same code.
 *
 * <p><b>Owner:</b> the client's I/O thread. <b>Uses:</b> {@code common}, {@code common.protocol}. <b>Rules:</b> client protocol, section 3.12.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.common.tracking;
