/** Tests of the backup file. */
@NullMarked
package io.muster.backup;

import org.jspecify.annotations.NullMarked;
