/**
 * One node of the Raft cluster over Apache Ratis; a reader starts at {@code RatisNode}. Only this package and those
 * below it may depend on Ratis.
 */
@NullMarked
package io.muster.raft;

import org.jspecify.annotations.NullMarked;
