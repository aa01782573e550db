/**
 * The journal of an instance records each call of its game, and the game's actions in the call, as part of the node's
 * capture. The game can be replayed from it on any machine.
 * <pre>
 *   GameRunner ──> JournaledGame ──> Journal ──> capture
 *   capture ──> JournalReplay ──> CallReplayer ──> GameRunner    OutputVerifier, StateVerifier: the first difference
 * </pre>
 * The worker thread that runs the instance writes its journal. Writing never blocks, and errors never affect the game.
 * The loaded accounts of players and the outcomes of writes are in the journal too, so a replay needs no store.
 * A replay reads the journal message by message, on one thread, and reports where the game differs.
 */
package io.muster.game.journal;
