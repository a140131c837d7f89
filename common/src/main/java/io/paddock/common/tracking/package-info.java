/**
 * Decides what a client does with writes whose responses were lost when a connection closed: see {@link WriteLedger}. The code is
 * deterministic. It is in the common module so that the client library and the simulator run the same code.
 *
 * <p><b>Owner:</b> the client's I/O thread. <b>Uses:</b> {@code common}, {@code common.protocol}. <b>Specification</b>
 * (docs/internals/protocol): client protocol, section 3.12.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.common.tracking;
