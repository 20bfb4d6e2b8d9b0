/** Reports on one subject each: pauses and drains, seeks, topologies and load. Pure functions from snapshots to messages. */
@NullMarked
package io.muster.admin.report;

import org.jspecify.annotations.NullMarked;
