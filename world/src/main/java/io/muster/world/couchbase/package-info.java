/**
 * Documents and indexes in a bucket of Couchbase, for the store and the accounts. Methods block, and any thread may
 * call them. A node loads this package, and with it the SDK, only for a URL of Couchbase.
 */
package io.muster.world.couchbase;
