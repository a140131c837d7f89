/** Runs the code of the migration guide, and checks that the guide covers the API of Curator. */
package io.paddock.tests.client.examples.migration;
