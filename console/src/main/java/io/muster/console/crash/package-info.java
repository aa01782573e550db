/** Reads the masters' list of crashed instances, and prints it. It changes nothing. The caller's thread owns it. */
package io.muster.console.crash;
