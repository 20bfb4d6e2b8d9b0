/** Terminates the clients' TLS, reloads certificates, and maps client certificates to credentials for the brokers. */
@NullMarked
package io.muster.gateway.tls;

import org.jspecify.annotations.NullMarked;
