/** The APIs that list, describe and delete groups, which merge Muster's groups with the brokers'. */
@NullMarked
package io.muster.gateway.kafka.api.groups;

import org.jspecify.annotations.NullMarked;
