/** What the doctor found and what it could not check, as text and as JSON. */
package io.paddock.server.doctor.report;
