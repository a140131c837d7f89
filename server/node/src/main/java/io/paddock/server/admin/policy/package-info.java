/**
 * What operators can ask about the access policy: the admin command {@code access}, and a line of {@code peer}.
 *
 * <p><b>Owner:</b> none; any thread may ask. <b>Uses:</b> the core's {@code policy}, and {@code read} for facts about znodes.
 */
package io.paddock.server.admin.policy;
