/**
 * A node's sessions with gateways, whatever carries them: commands, leaderships, owned groups, broker operations and topic leases.
 */
@NullMarked
package io.muster.session;

import org.jspecify.annotations.NullMarked;
