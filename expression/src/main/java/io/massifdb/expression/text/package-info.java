/** PostgreSQL's text input ({@link TextParser}) and output ({@link TextFormat}) of values. */
@NullMarked
package io.massifdb.expression.text;

import org.jspecify.annotations.NullMarked;
