/**
 * Reports to operators: failures of games, stuck workers and slow instances.
 * <p>
 * The threads of agents call these classes, which are synchronized and print on threads of their own if it takes time.
 */
package io.muster.game.report;
