/** The recipes against Paddock's and ZooKeeper's servers: their guarantees, under faults, at scale and together with Curator's. */
package io.paddock.tests.client.recipes;
