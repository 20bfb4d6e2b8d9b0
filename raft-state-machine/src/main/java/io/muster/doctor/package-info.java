/**
 * The checks of {@code muster doctor}: pure functions from what the nodes say to results. A node runs them for the admin service; the
 * command line runs them itself if the node is too old.
 *
 * <p>May depend on the admin API's messages and on constants of the protocol.
 */
@NullMarked
package io.muster.doctor;

import org.jspecify.annotations.NullMarked;
