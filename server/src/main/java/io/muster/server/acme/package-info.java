/**
 * The certificate that a server gets from an authority by ACME (RFC 8555). This package only writes a file, which the
 * session node reads like any other certificate. One thread of this package calls the authority and owns the files.
 */
package io.muster.server.acme;
