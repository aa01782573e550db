/**
 * The rules that a match must satisfy. A rule set belongs to one thread. Tests of rules allocate nothing; their
 * descriptions do.
 */
package io.muster.match.rule;
