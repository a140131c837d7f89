/** Reconfiguration, observers, weighted quorums and the addresses of servers. */
package io.paddock.cluster.membership;
