/**
 * Operations that take several requests, such as a create with parents or the deletion of a subtree. The client, the recipes and the shell share
 * them. They use only {@link Requests}, so they work with every implementation of the client.
 *
 * <p><b>Owner:</b> none; each step starts when the previous step has completed. <b>Uses:</b> the value types and exceptions of
 * {@code client}, and {@code common}.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.client.compound;
