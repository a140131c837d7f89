package io.paddock.server.doctor.installation;

import io.paddock.server.storage.space.TreeSize;

/**
 * The size of an installation's data.
 *
 * @param heapBytes the heap that the tree needs, as Paddock counts it for its limit on the tree size
 */
record DataSize(long znodes, long heapBytes, TreeSize onDisk) {}
