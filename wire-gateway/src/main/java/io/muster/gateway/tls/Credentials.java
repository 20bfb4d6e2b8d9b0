package io.muster.gateway.tls;

/** What a client's file names, so that the brokers know the client. Two are equal if a connection may outlast the change between them. */
sealed interface Credentials permits ScramCredentials, ClientKeyStore {}
