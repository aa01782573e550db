/** Tests with the HTTP page of a master, but without its process. */
package io.muster.operations.master;
