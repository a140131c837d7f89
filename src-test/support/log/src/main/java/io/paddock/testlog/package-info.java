/** Keeps the output of passing tests off the console. Every module's tests load this package, so it may use only JUnit. */
package io.paddock.testlog;
