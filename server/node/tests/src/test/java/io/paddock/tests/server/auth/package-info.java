/** The server's authentication settings, custom providers and early ACL checks. */
package io.paddock.tests.server.auth;
