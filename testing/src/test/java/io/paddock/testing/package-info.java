/** Tests of the testing kit. */
package io.paddock.testing;
