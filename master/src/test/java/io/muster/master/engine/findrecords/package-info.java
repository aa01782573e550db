/** Tests of FindRecords, from the message to the rows of the result. */
package io.muster.master.engine.findrecords;
