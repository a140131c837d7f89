/**
 * What a tree needs on disk ({@link TreeSize}), and the amounts of free space at which a server acts ({@link DiskLimits}).
 *
 * <p><b>Uses:</b> {@code tree}, {@code space}.
 */
package io.paddock.server.storage.space;
