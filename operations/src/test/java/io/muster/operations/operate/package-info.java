/** Tests of operations without a cluster. */
package io.muster.operations.operate;
