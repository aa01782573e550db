/**
 * The hooks by which the session agent notifies its features. The agent's thread calls them.
 */
package io.muster.session.feature;
