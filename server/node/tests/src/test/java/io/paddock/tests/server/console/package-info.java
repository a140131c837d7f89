/** The console: what its page asks of the server, and the page itself in a browser, if this machine has one. */
package io.paddock.tests.server.console;
