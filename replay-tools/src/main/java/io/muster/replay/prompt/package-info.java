/**
 * {@code muster replay DIR}: the prompt and its commands. Owned by the tool's only thread.
 */
package io.muster.replay.prompt;
