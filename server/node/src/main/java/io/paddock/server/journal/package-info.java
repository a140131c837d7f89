/**
 * The session journal: a server's own record of its clients' connections, and of its pauses and leader changes (decision 0038).
 *
 * <p>{@link io.paddock.server.journal.Journal} accepts events from any thread without blocking, and its own thread appends them to the
 * files. {@link io.paddock.server.journal.JournalReader} reads them, also in tools. No decision of the server depends on the journal, so it
 * may lose events. It records each loss.
 *
 * <p><b>Owner:</b> the thread {@code paddock-journal}. <b>Uses:</b> {@code session}, for the causes of disconnections, and {@code json}.
 */
package io.paddock.server.journal;
