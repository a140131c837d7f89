/** The checks that apply both to an installation and to a running ensemble. */
package io.paddock.server.doctor.checks;
