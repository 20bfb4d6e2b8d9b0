/** TODO */
@NullMarked
package io.muster.support;

import org.jspecify.annotations.NullMarked;
