/** Tests of the host agent. */
package io.muster.operations.host;
