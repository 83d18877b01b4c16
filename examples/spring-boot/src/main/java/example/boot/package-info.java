/// Transfers between accounts with Spring Boot, JPA and Flyway.
@NullMarked
package example.boot;

import org.jspecify.annotations.NullMarked;
