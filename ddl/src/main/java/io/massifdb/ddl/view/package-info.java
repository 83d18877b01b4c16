/// Creates, replaces and alters views and materialized views.
@NullMarked
package io.massifdb.ddl.view;

import org.jspecify.annotations.NullMarked;
