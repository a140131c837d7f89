/**
 * Connects the relocated SLF4J of a shaded artifact to the application's log. A dependency on SLF4J could change the application's version of it, and
 * SLF4J 1.7 and 2 ignore each other's providers.
 *
 * <p><b>Owner:</b> any thread. <b>Uses:</b> SLF4J. <b>Internal.</b> Any release may change this package.
 */
package io.paddock.shaded.logging;
