/**
 * What a server takes from the machine that it runs on: the disk, the time, the network. A server process has the real ones. A
 * program that runs a server in itself may give it others, which is how tests make an hour pass, a disk fail or a connection break.
 *
 * <p><b>Uses:</b> {@code storage}, for what a disk is.
 */
package io.paddock.server.runtime.machine;
