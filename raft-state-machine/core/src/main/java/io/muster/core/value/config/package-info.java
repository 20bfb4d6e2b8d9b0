/** What the values of configs share. */
@NullMarked
package io.muster.core.value.config;

import org.jspecify.annotations.NullMarked;
