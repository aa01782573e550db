/** Tests that open the files that releases have stored. See {@code src/test/resources/releases/README.md}. */
package io.muster.replay.release;
