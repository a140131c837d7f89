/**
 * Tests that common ways of using ZooKeeper's files, scripts and machines also work with Paddock. The tests use real
 * files as users save them, and real processes in their usual environments.
 */
package io.paddock.interop.habits;
