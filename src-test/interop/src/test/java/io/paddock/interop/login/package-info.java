/**
 * SASL authentication in every combination of Paddock's and ZooKeeper's clients and servers: clients with passwords and
 * with Kerberos, and servers among each other. A real KDC runs in the test process.
 */
package io.paddock.interop.login;
