/** Tests of the steps with which nodes restart, without processes. */
package io.muster.operations.operate.node;
