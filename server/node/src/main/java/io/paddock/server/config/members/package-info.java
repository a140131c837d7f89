/**
 * The files that define an ensemble. {@link Members} reads the {@code server.N} lines, the dynamic configuration file and
 * {@code myid}. {@link MemberFiles} rewrites the files after a reconfiguration.
 */
package io.paddock.server.config.members;
