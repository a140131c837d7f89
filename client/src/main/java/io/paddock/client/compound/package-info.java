/**
 * Operations that take several requests, such as a create with parents or the deletion of a subtree. The client, the recipes and the shell share
 * them. They use only the {@link io.paddock.client.Client} interface, so they work with every implementation of it. {@link
 * io.paddock.client.compound.RecipeSupport} and {@link io.paddock.client.compound.Timers} keep the recipes independent of the application's threads.
 *
 * <p><b>Owner:</b> none; each step starts when the previous step has ended. <b>Uses:</b> {@code client}, {@code common}.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.client.compound;
