/** {@code zkDoctor.sh} against installations and ensembles that are made to have each problem, or none. */
package io.paddock.tests.tools.doctor;
