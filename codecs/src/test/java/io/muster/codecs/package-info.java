/**
 * Tests of the schemas: complete descriptions, stable ids, correct codecs for every message, and a protocol page that
 * matches the schemas.
 */
package io.muster.codecs;
