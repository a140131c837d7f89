/** Queries servers with four-letter commands, and holds the checks that both modes share. */
package io.paddock.server.doctor.probe;
