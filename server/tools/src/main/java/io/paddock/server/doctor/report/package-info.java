/** The doctor's findings and skipped checks, and their text and JSON formats. */
package io.paddock.server.doctor.report;
