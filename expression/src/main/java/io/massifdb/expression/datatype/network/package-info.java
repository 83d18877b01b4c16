/// The types inet, cidr, macaddr and macaddr8, and their functions.
@NullMarked
package io.massifdb.expression.datatype.network;

import org.jspecify.annotations.NullMarked;
