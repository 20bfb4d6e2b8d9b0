/**
 * The admin service. AdminService lists its methods; a call about a group or shard is forwarded to that shard's leader.
 */
@NullMarked
package io.muster.admin;

import org.jspecify.annotations.NullMarked;
