/**
 * Clients that record a history of their operations, and the check of that history.
 * <pre>
 *   HistoryLoad ──► HistoryClient ══ link ══► master     FinalReads ──► HistoryChecker ──► HistoryVerdict
 *        └──► HistoryGame   ══ link ══►                                └──► history.check
 * </pre>
 * The clients are nodes on real links, where each reply has its log position: session nodes with one user each, and a
 * game node that removes users. One thread owns them and the history; the check runs on the caller's thread after that
 * one has ended. A history is legal if all checks of {@link io.muster.failover.history.check} pass, and void if too few
 * operations were acknowledged to prove anything.
 */
package io.muster.failover.history;
