/**
 * Operator queries about the access policy: the admin command {@code access}, and a line in the response to {@code peer}.
 *
 * <p><b>Owner:</b> none; may be used by any thread. <b>Uses:</b> the core's {@code policy}, and {@code read} for facts about znodes.
 */
package io.paddock.server.admin.policy;
