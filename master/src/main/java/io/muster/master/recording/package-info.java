/**
 * Readers for the files of a replica: the archive's recordings, and the recording log, which distinguishes the
 * log from the snapshots. Every frame is checked. Nothing here needs a running archive, and nothing here writes. The
 * calling thread owns each object.
 */
package io.muster.master.recording;
