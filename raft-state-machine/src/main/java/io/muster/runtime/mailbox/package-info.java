/** A group in its leader's memory, with the commands that wait for a decision and the replies that wait for the log. */
@NullMarked
package io.muster.runtime.mailbox;

import org.jspecify.annotations.NullMarked;
