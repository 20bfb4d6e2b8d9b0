/** What a shard's leader knows of the brokers' topics, and which groups need which. */
@NullMarked
package io.muster.runtime.topic;

import org.jspecify.annotations.NullMarked;
