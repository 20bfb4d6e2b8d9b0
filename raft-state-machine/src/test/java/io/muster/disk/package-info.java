/** Tests of the disk's watermarks. */
@NullMarked
package io.muster.disk;

import org.jspecify.annotations.NullMarked;
