/**
 * Real servers inside a test: {@link io.paddock.testing.TestServer} is one, {@link io.paddock.testing.TestEnsemble} several. They speak to
 * any client by a port of this machine, keep their data in memory, and are there when the call returns.
 *
 * <p>Time stands still until the test lets it pass, and then does so at once. What goes wrong in production is a method here. {@link
 * io.paddock.testing.PaddockTest} gives them to tests of JUnit.
 *
 * <p><b>Uses:</b> the server, as {@code io.paddock.server.embedded} runs it, and the places where it lets tests in: {@code
 * io.paddock.server.runtime.machine}.
 *
 * <p><b>Public API.</b> Programs that use this package keep compiling and running with later releases.
 */
package io.paddock.testing;
