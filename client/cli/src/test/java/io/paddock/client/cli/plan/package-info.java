/** Plans and imports. */
package io.paddock.client.cli.plan;
