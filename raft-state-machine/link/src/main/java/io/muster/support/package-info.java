/** What all packages share: threads and schedulers, back-off, durable files and log throttles. Depends on the JDK and SLF4J only. */
@NullMarked
package io.muster.support;

import org.jspecify.annotations.NullMarked;
