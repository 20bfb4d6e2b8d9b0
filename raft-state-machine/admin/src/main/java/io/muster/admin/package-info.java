/** The admin service. AdminService lists its methods, which the packages below this one answer. The streams that watch are here. */
@NullMarked
package io.muster.admin;

import org.jspecify.annotations.NullMarked;
