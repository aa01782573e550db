/**
 * Reads definitions of queues: FlexMatch rule sets as they are, and PlayFab queues and Open Match profiles by
 * translation. Every property is used, noted or refused. The calling thread owns each object.
 */
package io.muster.match.language;
