/**
 * TLS on both sides of a client's connection: terminates the client's, reloads certificates, secures the connection to the broker, and
 * logs in there with the credentials of the client's certificate.
 */
@NullMarked
package io.muster.gateway.tls;

import org.jspecify.annotations.NullMarked;
