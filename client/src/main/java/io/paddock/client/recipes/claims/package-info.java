/**
 * The acquisition protocols of locks, semaphores and elections. A {@link Place} is one contender's sequential znode, {@link Contenders}
 * orders them, and a {@link Claim} is one acquisition.
 *
 * <p><b>Uses:</b> {@code recipes.support}, {@code client}, {@code compound}, {@code common}.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.client.recipes.claims;
