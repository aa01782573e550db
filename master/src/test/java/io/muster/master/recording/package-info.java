/** Tests of the readers for a replica's files. */
package io.muster.master.recording;
