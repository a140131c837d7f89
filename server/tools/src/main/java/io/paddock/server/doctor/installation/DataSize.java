package io.paddock.server.doctor.installation;

import io.paddock.server.storage.space.TreeSize;

/**
 * The size of an installation's data.
 *
 * @param heapBytes what counts toward the limit on the tree
 */
record DataSize(long znodes, long heapBytes, TreeSize onDisk) {}
