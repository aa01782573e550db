/** Support of the build's test runs: a second run after a late set-up, and the summary. Used by JUnit's threads. */
package io.muster.checks;
