/** What findings, reports and explanations are made of: the facts of a group, the kinds of findings, and common phrases. */
@NullMarked
package io.muster.admin.facts;

import org.jspecify.annotations.NullMarked;
