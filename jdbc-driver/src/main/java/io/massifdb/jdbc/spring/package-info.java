/** What Spring Boot needs to know of a {@code jdbc:massif:} URL. Only Spring loads this package. */
@NullMarked
package io.massifdb.jdbc.spring;

import org.jspecify.annotations.NullMarked;
