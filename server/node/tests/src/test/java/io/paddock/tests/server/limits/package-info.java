/** Rate limits, and clients that send or request more than the server has memory for. */
package io.paddock.tests.server.limits;
