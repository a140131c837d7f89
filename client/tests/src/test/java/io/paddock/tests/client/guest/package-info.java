/** The libraries inside other applications: their versions of Netty, their class loaders and their logs. */
package io.paddock.tests.client.guest;
