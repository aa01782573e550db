/**
 * The budget of a server's disk, and the files that give way for it. The thread {@code disk} checks the budget, and the
 * thread {@code backups} asks for room; both hold the lock of {@code DiskBudget} while they delete. Nothing here opens
 * a database or a lock file of a node, since closing such a file would release the locks of the node.
 */
package io.muster.server.disk;
