/**
 * Ensembles of real processes under crashes, restarts and partitions. Every acknowledged write must survive the loss of a minority, and all
 * servers must end with the same tree.
 */
package io.paddock.cluster;
