/** The commands that work on rule sets, tickets and captures without a server. The calling thread owns each object. */
package io.muster.console.rules;
