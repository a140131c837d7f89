/**
 * Connects the relocated SLF4J of a shaded artifact to the application's log. The shaded artifacts do not declare a dependency on SLF4J,
 * because that could change the version of SLF4J that the application uses. Such a change could break its logging, because SLF4J 1.7 and 2
 * ignore each other's providers.
 *
 * <p><b>Owner:</b> any thread. <b>Uses:</b> SLF4J. <b>Internal.</b> Any release may change this package.
 */
package io.paddock.shaded.logging;
