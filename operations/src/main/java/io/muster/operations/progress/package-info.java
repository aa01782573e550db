/** The progress of long work, for the calling thread. A WaitNotice prints from a thread of its own. */
package io.muster.operations.progress;
