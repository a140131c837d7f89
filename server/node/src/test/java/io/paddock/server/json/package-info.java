/** Tests of the JSON reader. */
package io.paddock.server.json;
