package io.paddock.server.doctor.installation;

import io.paddock.server.storage.space.TreeSize;

/**
 * The size of an installation's data.
 *
 * @param heapBytes the bytes that count toward the tree size limit
 */
record DataSize(long znodes, long heapBytes, TreeSize onDisk) {}
