/** Tests of captures that Chronicle Queue has written: valid, corrupt, and still being written. */
package io.muster.node.capture;
