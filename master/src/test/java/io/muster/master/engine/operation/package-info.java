/** Tests of operators' operations. The test's thread owns everything. */
package io.muster.master.engine.operation;
