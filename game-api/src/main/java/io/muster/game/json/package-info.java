/**
 * The syntax of JSON, for every text that people write. It is in this module because a rehearsal reads balance data
 * without a node. It is no part of the API for authors. The thread that reads a text owns its reader.
 */
package io.muster.game.json;
