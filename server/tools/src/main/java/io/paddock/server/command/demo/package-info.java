/** {@code paddock demo} and {@code zkEnsemble.sh}: three servers on one machine, each in a process of its own. One thread. */
package io.paddock.server.command.demo;
