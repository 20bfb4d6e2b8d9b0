/**
 * The checks of {@code muster doctor}: pure functions from the nodes' reports to results. A node runs them for the
 * admin service.
 */
@NullMarked
package io.muster.admin.doctor;

import org.jspecify.annotations.NullMarked;
