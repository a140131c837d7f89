/** Export files. */
package io.paddock.client.cli.export;
