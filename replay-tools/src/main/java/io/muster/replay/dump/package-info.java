/** {@code muster log dump}: prints a log, a line per message. Owned by the tool's only thread. */
package io.muster.replay.dump;
