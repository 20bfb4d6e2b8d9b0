/** Finds what is wrong with a group, and what it waits for. Pure functions, with a class for each subject. */
@NullMarked
package io.muster.admin.finding;

import org.jspecify.annotations.NullMarked;
