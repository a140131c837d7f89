/** TLS between clients of both kinds and the server, as processes, with certificates that each test makes for itself. */
package io.paddock.tests.server.tls;
