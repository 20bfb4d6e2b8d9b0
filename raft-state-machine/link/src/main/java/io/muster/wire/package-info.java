/**
 * Translates commands, responses and what the upstream claim asks to and from protobuf, for the coordinator stream and the admin
 * service.
 */
@NullMarked
package io.muster.wire;

import org.jspecify.annotations.NullMarked;
