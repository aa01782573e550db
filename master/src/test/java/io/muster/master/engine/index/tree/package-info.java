/** Tests of the B+ tree. */
package io.muster.master.engine.index.tree;
