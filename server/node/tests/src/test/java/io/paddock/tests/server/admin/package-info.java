/** What operators ask a running server: four-letter commands, HTTP commands, health checks, metrics and logs. Many responses are compared with ZooKeeper's. */
package io.paddock.tests.server.admin;
