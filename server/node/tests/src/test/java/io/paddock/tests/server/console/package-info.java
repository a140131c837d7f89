/** Tests of the console: the page's requests to the server, and the page itself if this machine has a browser. */
package io.paddock.tests.server.console;
