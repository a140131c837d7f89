/**
 * The AdminServer's commands {@code history} and {@code history_export}, which show past changes of znodes and export past subtrees. The
 * callers handle HTTP and authorization. The console and {@code paddock history} use the same parameters and fields.
 *
 * <p>{@link HistoryService} runs the searches of {@code storage.history} in a running server. {@link HistoryParameters} reads a request, and {@link
 * HistoryFields} turns a result into JSON fields that contain no password hash.
 *
 * <p><b>Owner:</b> {@code paddock-admin-history}. <b>Uses:</b> {@code admin}, {@code export}, {@code storage.history}.
 */
package io.paddock.server.admin.history;
