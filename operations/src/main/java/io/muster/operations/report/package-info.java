/** The state of a cluster as commands and the admin API report it. The calling thread owns each object. */
package io.muster.operations.report;
