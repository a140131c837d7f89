/** The distribution as a whole: the README's first start, the container image, the CDS archive, and unusual machines. */
package io.paddock.tests.tools.distribution;
