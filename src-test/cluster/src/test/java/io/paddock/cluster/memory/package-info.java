/** Ensembles whose clients demand more memory than the servers have. */
package io.paddock.cluster.memory;
