/**
 * The commands that compare two subtrees, and change one to match the other. The command's thread owns all state.
 *
 * <p><b>Uses:</b> {@code access}, {@code command}, {@code connection}, {@code export}, {@code output}, {@code subtree}, the client's {@code compound}.
 */
package io.paddock.client.cli.plan;
