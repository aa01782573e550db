/**
 * Joins a machine to a running cluster as a front node: the token, the sealed exchange with the admin process, the
 * files of the machine, and the ids by which commands find its nodes. Each object belongs to the thread of its
 * caller.
 */
package io.muster.operations.join;
