/** Tests of the host agent. */
package io.muster.console.host;
