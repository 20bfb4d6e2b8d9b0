/** The admin calls about the cluster: its status and diagnosis, its nodes, its brokers and its backups. */
@NullMarked
package io.muster.admin.nodes;

import org.jspecify.annotations.NullMarked;
