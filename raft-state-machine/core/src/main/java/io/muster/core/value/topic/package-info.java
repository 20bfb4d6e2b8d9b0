/** What is known of the brokers' topics. */
@NullMarked
package io.muster.core.value.topic;

import org.jspecify.annotations.NullMarked;
