/**
 * Checks of what the project publishes besides behaviour: the links of the manual, the public API against earlier releases, the
 * table of advisories, and the software bill of materials.
 */
package io.paddock.tests.repository;
