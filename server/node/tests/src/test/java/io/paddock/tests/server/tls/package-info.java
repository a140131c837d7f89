/** TLS between server processes and the clients of Paddock and ZooKeeper. Each test creates its own certificates. */
package io.paddock.tests.server.tls;
