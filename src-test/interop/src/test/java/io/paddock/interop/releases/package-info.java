/** Opens the data that each release has stored, and records that data for a new release. */
package io.paddock.interop.releases;
