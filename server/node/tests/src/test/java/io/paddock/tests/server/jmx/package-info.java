/** What JMX shows of a server, beside what it shows of Apache's. */
package io.paddock.tests.server.jmx;
