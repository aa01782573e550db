/** Tests of the error codes for operators. */
package io.muster.node.error;
