/// Lets Spring Boot recognize a `jdbc:massif:` URL. Only Spring loads this package.
@NullMarked
package io.massifdb.jdbc.spring;

import org.jspecify.annotations.NullMarked;
