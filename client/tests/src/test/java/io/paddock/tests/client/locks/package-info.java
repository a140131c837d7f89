/** Locks, semaphores and elections on an in-process server: under faults, with many participants, and mixed with other libraries. */
package io.paddock.tests.client.locks;
