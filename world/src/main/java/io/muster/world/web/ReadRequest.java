package io.muster.world.web;

/**
 * The parts of an HTTP request that the read API uses. An absent header is empty.
 *
 * @param target  the path with its query; null if the request is no valid HTTP.
 * @param network of the caller; see {@link AddressRates#networkOf}.
 */
record ReadRequest(String method, String target, String origin, String ifNoneMatch, long network)
{
}
