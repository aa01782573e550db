/**
 * The world node: its composition root, and the agent that receives events and packets and calls the features. The
 * agent's thread never blocks; the features have threads of their own for databases and passwords.
 */
package io.muster.world;
