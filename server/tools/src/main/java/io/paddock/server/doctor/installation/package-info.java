/** Checks whether Paddock can run with the configuration, the TLS stores and the data of an installation. It only reads them. */
package io.paddock.server.doctor.installation;
