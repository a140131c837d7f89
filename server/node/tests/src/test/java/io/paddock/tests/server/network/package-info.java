/** Listening addresses and DNS caching. */
package io.paddock.tests.server.network;
