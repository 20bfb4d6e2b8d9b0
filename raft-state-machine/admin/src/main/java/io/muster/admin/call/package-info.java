/** What every admin call needs: its way to a shard's leader, its deadline, its errors, and the node that it runs on. */
@NullMarked
package io.muster.admin.call;

import org.jspecify.annotations.NullMarked;
