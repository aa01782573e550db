/** Support of the build's test runs: the second run after a time-out, and the summary. Used by JUnit's threads. */
package io.muster.checks;
