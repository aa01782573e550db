/**
 * The property expressions of FlexMatch, such as {@code avg(teams[*].players.attributes[skill])}. Each reuses its
 * result, so it belongs to one thread and allocates nothing.
 */
package io.muster.match.expression;
