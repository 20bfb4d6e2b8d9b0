/** The admin calls that list, describe, explain and configure groups, their topologies and their tenants. */
@NullMarked
package io.muster.admin.groups;

import org.jspecify.annotations.NullMarked;
