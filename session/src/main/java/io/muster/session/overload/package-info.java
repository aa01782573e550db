/** Keeps the games of an overloaded node playable: newcomers wait for their seats while its event loops are late. */
package io.muster.session.overload;
